package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.ReasoningMode;
import computer.autonet.ml.grammar.ReplyGrammar;
import java.util.Optional;

/** A chat's prompt under the request's tools, format and reasoning parameters. */
record ChatPrompt(CompletionModel.Prompt prompt, ReasoningMode reasoning, Optional<OfferedTools> tools) {
    /** The variable with which the templates of Qwen3 and SmolLM3 turn reasoning on and off. */
    static final String THINKING = "enable_thinking";

    static final String EFFORT = "reasoning_effort";
    static final String VARIABLES = "chat_template_kwargs";

    private static final String RESERVED = "messages|tools|documents|add_generation_prompt|(bos|eos|unk|pad)_token";

    static ChatPrompt read(RequestFields fields, CompletionModel model, boolean ignoreOptionalTools) {
        Optional<ContentFormat> format = ResponseFormat.read(fields);
        Optional<OfferedTools> tools = OfferedTools.read(fields, model, ignoreOptionalTools, format.isPresent());
        ObjectNode variables = variables(fields);
        boolean forced =
                format.isPresent() || tools.filter(OfferedTools::required).isPresent();
        boolean wanted = variables.path(THINKING).asBoolean(false);
        // A format leaves no room for the reasoning that the prompt asks for. But a seed keeps its text across
        // releases, except a choice, which must be scored where the answer begins.
        boolean off = variables.has(THINKING)
                ? !wanted
                : forced
                        && (fields.optional("seed").isEmpty()
                                || format.filter(ContentFormat::isChoices).isPresent());
        if (off && model.switchesReasoning()) {
            variables.put(THINKING, false);
        }
        CompletionModel.Prompt rendered = RequestMessages.prompt(fields, model, tools, variables);
        CompletionModel.Prompt prompt = off ? rendered.withReasoningClosed() : rendered;
        boolean mayReason = !forced || (wanted && (model.switchesReasoning() || prompt.opensReasoning()));
        ReasoningMode mode = !mayReason
                ? ReasoningMode.NONE
                : prompt.opensReasoning() ? ReasoningMode.OPENED : ReasoningMode.OPTIONAL;
        var grammar = new ReplyGrammar(
                format, tools.map(OfferedTools::callable), mode, mayReason && model.hasSpecialReasoningTags());
        return new ChatPrompt(
                grammar.restricts() || grammar.spellsTags() ? prompt.restrictedTo(grammar) : prompt, mode, tools);
    }

    private static ObjectNode variables(RequestFields fields) {
        ObjectNode variables = JsonNodeFactory.instance.objectNode();
        fields.text(EFFORT).ifPresent(effort -> {
            if (!effort.matches("none|minimal|low|medium|high|xhigh|max")) {
                throw ApiError.invalid(EFFORT, "none, minimal, low, medium, high, xhigh or max");
            }

            variables.put(THINKING, !effort.matches("none|minimal"));
        });
        JsonNode given = fields.optional(VARIABLES).orElseGet(variables::objectNode);
        if (!given.isObject()) {
            throw ApiError.invalid(VARIABLES, "an object");
        }
        given.forEachEntry((name, value) -> {
            if (name.matches(RESERVED)) {
                throw ApiError.unsupported(VARIABLES + "." + name, "the server sets this variable, so leave it out");
            }
            if (!value.isNull()) {
                variables.set(name, value);
            }
        });
        if (variables.has(THINKING) && !(variables.get(THINKING) instanceof BooleanNode)) {
            throw ApiError.invalid(VARIABLES + "." + THINKING, "true or false");
        }
        return variables;
    }

    ReplyParser newParser() {
        return new ReplyParser(reasoning, tools.map(OfferedTools::newParser).orElseGet(ToolCallParser::withoutCalls));
    }
}
