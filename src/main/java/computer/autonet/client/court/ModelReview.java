package computer.autonet.client.court;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The evidence on which judges decide whether a language model meets its project's description (TRIAL-16). All of it is in the text of
 * the claim, so every judge has the same, and it never expires.
 *
 * @param model the parameters that the project published in {@code round}
 * @param description the SHA-256 of {@link ModelReviews#description}
 */
public record ModelReview(ProcessId project, int round, BlobId model, Hash description, List<Generation> generations) {
    public static final int MAX_PROMPTS = 10;

    /** The bounds on one answer's tokens. Fewer would make any model look bad. */
    public static final int MIN_ANSWER_TOKENS = 16;

    public static final int MAX_ANSWER_TOKENS = 256;

    /** The tokens of all prompts and answers, which is the work that a fee buys. */
    public static final int MAX_TOKENS = 4_096;

    /** The most that a claim's text can have. */
    public static final int MAX_CHARACTERS = 10_000;

    /** What a judge's model chooses from. */
    public static final List<String> VERDICTS = List.of("yes", "no");

    /** The ruling that the evidence is not genuine. It says nothing about the model. */
    public static final int REFUSED = 3;

    /** The model families that generate text. */
    public static final Set<String> FAMILIES = Set.of("llama", "llama-grpo", "llama-dpo");

    private static final List<Ruling> RULINGS = Stream.concat(VERDICTS.stream(), Stream.of("review refused"))
            .map(text -> new Ruling(text, Optional.empty()))
            .toList();

    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

    /** Only greedy decoding of one prompt, so that an asker can neither pick a seed nor put words into the model's mouth. */
    private static final Pattern REQUEST = Pattern.compile("\\{(?:\"prompt\":" + STRING
            + "|\"messages\":\\[\\{\"role\":\"user\",\"content\":" + STRING
            + "}]),\"max_tokens\":([0-9]{2,3}),\"temperature\":0}");

    private static final Pattern TEXT = Pattern.compile(
            "project ([0-9a-f]{64})\nround ([1-9][0-9]{0,5})\nmodel ([0-9a-f]{64})\ndescription ([0-9a-f]{64})"
                    + "((?:\nrequest [^\n]++\nanswer [^\n]++){1," + MAX_PROMPTS + "})");
    private static final Pattern GENERATION = Pattern.compile("\nrequest ([^\n]++)\nanswer ([^\n]++)");

    /** A request and its answer in the market's JSON (MARKET-12). */
    public record Generation(String request, String answer) {
        boolean hasAllowedSettings() {
            Matcher form = REQUEST.matcher(request);
            return form.matches()
                    && Integer.parseInt(form.group(1)) >= MIN_ANSWER_TOKENS
                    && Integer.parseInt(form.group(1)) <= MAX_ANSWER_TOKENS;
        }
    }

    public ModelReview {
        generations = List.copyOf(generations);
    }

    static String question(ProcessId project) {
        return "Does " + project.hash().toHex() + " meet its description?";
    }

    /** Whether a trial has the rulings of a review, so that {@link #REFUSED} means what it says. */
    public static boolean isAsked(Matter matter) {
        return matter.recomputed() && matter.rulings().equals(RULINGS);
    }

    /** The review that a trial is about, if its question and text have the form. */
    public static Optional<ModelReview> of(Matter matter) {
        Matcher text = TEXT.matcher(matter.text());
        if (!isAsked(matter) || !text.matches()) {
            return Optional.empty();
        }
        var review = new ModelReview(
                new ProcessId(Kind.PROJECT, Hash.ofHex(text.group(1))),
                Integer.parseInt(text.group(2)),
                BlobId.ofHex(text.group(3)),
                Hash.ofHex(text.group(4)),
                GENERATION
                        .matcher(text.group(5))
                        .results()
                        .map(found -> new Generation(found.group(1), found.group(2)))
                        .toList());
        boolean inForm = matter.question().equals(question(review.project))
                && review.generations.stream().allMatch(Generation::hasAllowedSettings);
        return inForm ? Optional.of(review) : Optional.empty();
    }

    /** Whether the project published this model in this round. */
    public boolean isOfModelOf(ProjectState.Founded state) {
        return round <= state.models().size() && state.models().get(round - 1).equals(model);
    }

    public CourtCommand.Claim claim() {
        var text = new StringBuilder("project " + project.hash().toHex() + "\nround " + round + "\nmodel "
                + model.hash().toHex() + "\ndescription " + description.toHex());
        generations.forEach(each -> text.append("\nrequest " + each.request() + "\nanswer " + each.answer()));
        return new CourtCommand.Claim(question(project), text.toString(), List.of(), RULINGS, Amount.ZERO)
                .toRecompute();
    }
}
