package computer.autonet.adapter.llm;

import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.port.llm.JudgeTranscript;
import java.util.List;
import java.util.Optional;

/**
 * A judge whose judgement is a function of its model and the brief alone, so that anybody can replay it (TRIAL-19). Only a lack of
 * memory depends on the machine, and is thrown.
 *
 * @param source the model's Hugging Face name; empty for a folder
 */
public record LocalJudge(String model, String source, Chat chat) implements Judge {
    /** Greedy decoding under a JSON schema. */
    public interface Chat {
        /**
         * @throws JudgeException CONTEXT_EXCEEDED unless the prompt and {@code maxTokens} fit the context; OUT_OF_TOKENS if the JSON is
         *     unfinished; OTHER_FORM if the model cannot read or spell a text; OUT_OF_MEMORY
         */
        String answer(List<ChatTurn> turns, String schema, int maxTokens);
    }

    /** A reason has about 50 tokens, but a script that the tokenizer lacks takes several for each character. A quotation gets as many again. */
    private static final int TOKENS = 768;

    static final RulingPrompt.Answer TOO_LONG =
            new RulingPrompt.Answer("The case is too long for the model's context.", 0);
    private static final RulingPrompt.Answer UNFINISHED =
            new RulingPrompt.Answer("The model did not finish its answer.", 0);

    /** The hash of a model with this judge's prompts and decoding. Any other change to how it rules needs a new tag. */
    public static Hash method(Hash model) {
        return Commitment.tagged("autonet/judge/method/1")
                .with(model)
                .with(RulingPrompt.edition())
                .with("greedy")
                .with(TOKENS)
                .hash();
    }

    /** Asks a trial question, which also loads the weights (TRIAL-11). Returns a warning if the ruling is wrong. */
    public static Optional<String> check(Judge judge) {
        return Optional.of(ChatJudge.MISSED_TRIAL_QUESTION)
                .filter(warning -> judge.judge(ChatJudge.TRIAL_QUESTION).choice() != 1);
    }

    @Override
    public Judgement judge(Brief brief) {
        try {
            // TRIAL-09: without evidence the text itself is judged, and its unread part could say anything.
            return brief.evidence().isEmpty()
                    ? ask(brief)
                    : EvidenceBudget.halving(brief, (fitted, budget) -> ask(fitted));
        } catch (JudgeException e) {
            if (e.reason() != Reason.CONTEXT_EXCEEDED) {
                throw e;
            }
            return judgement(RulingPrompt.of(brief), "", TOO_LONG);
        }
    }

    private Judgement ask(Brief brief) {
        RulingPrompt prompt = RulingPrompt.of(brief);
        try {
            String text = chat.answer(prompt.chat(), prompt.schema().toString(), prompt.quotes() ? 2 * TOKENS : TOKENS);
            return judgement(prompt, text, prompt.read(text).orElse(UNFINISHED));
        } catch (JudgeException e) {
            if (e.reason() != Reason.OUT_OF_TOKENS && e.reason() != Reason.OTHER_FORM) {
                throw e;
            }
            return judgement(prompt, "", UNFINISHED);
        }
    }

    private Judgement judgement(RulingPrompt prompt, String text, RulingPrompt.Answer answer) {
        String asked = prompt.toJson();
        var transcript = new JudgeTranscript(
                answer.reason(),
                source,
                List.of(),
                asked,
                TextNode.valueOf(text).toString());
        return new Judgement(answer.choice(), Hash.digest(asked), transcript.encode());
    }
}
