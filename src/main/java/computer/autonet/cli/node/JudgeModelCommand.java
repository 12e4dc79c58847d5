package computer.autonet.cli.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.JudgeCommands;
import computer.autonet.cli.governance.ModelReviewReport;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.ModelReviews;
import computer.autonet.engine.governance.jury.ReviewGenerator;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code autonet judge model}: asks a court whether a language model meets its project's description (TRIAL-16). */
@Command(
        name = "model",
        mixinStandardHelpOptions = true,
        description = {
            "Ask judges whether a published language model meets its project's description.",
            "The model answers your prompts on this machine, and each judge regenerates the answers.",
            "Prompts and answers become public. You pay the first panel.",
            "The verdict is shown with the model. It slashes no solver and is no approval."
        },
        footer = "Example: autonet judge model --project HEX --court HEX --prompts prompts.txt --as alice")
public final class JudgeModelCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Option(names = "--project", required = true, paramLabel = "ID", description = "The model's project.")
    String project = "";

    @Option(names = "--court", required = true, paramLabel = "ID", description = "A court of language models.")
    String court = "";

    @Option(
            names = "--prompts",
            required = true,
            paramLabel = "FILE",
            description = "Up to ten prompts: one on each line, or a JSON list.")
    Path prompts = Path.of("");

    @Option(names = "--round", paramLabel = "N", description = "The model's round (default: the project's result).")
    int round;

    @Option(
            names = "--max-tokens",
            paramLabel = "N",
            description = "The most tokens of an answer, from 16 to 256 (default: ${DEFAULT-VALUE}).")
    int maxTokens = 96;

    public JudgeModelCommand(CliContext context) {
        this.context = context;
    }

    /** Opens published models on the reproducible kernels, whose results do not depend on the number of threads. */
    static MarketModel.Loader loader() {
        return (definition, parameters, blobs) -> {
            if (!generatesText(definition)) {
                throw new MarketModel.InvalidRequestException(
                        "NO_SUCH_MODEL", "the project has no language model", "review a project that has one");
            }
            int threads = Runtime.getRuntime().availableProcessors();
            return ModelLoader.cpu(threads).sold((ModelManifest) definition, parameters, blobs);
        };
    }

    private static boolean generatesText(ModelDefinition definition) {
        return definition instanceof ModelManifest manifest && LanguageModels.generatesText(manifest);
    }

    @Override
    public Integer call() throws IOException {
        if (maxTokens < ModelReview.MIN_ANSWER_TOKENS || maxTokens > ModelReview.MAX_ANSWER_TOKENS) {
            throw new ParameterException(
                    output.command.commandLine(),
                    "--max-tokens must be from " + ModelReview.MIN_ANSWER_TOKENS + " to "
                            + ModelReview.MAX_ANSWER_TOKENS);
        }
        List<String> texts = PromptsFile.read(prompts);
        requireShort(texts.stream().mapToInt(String::length).sum());
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            session.require(RulesFeature.MODEL_REVIEWS);
            ProcessId id = session.process(Kind.PROJECT, project);
            ProcessId judges = judges(session);
            ProjectState.Founded state = session.project(id);
            int reviewed = reviewable(state);
            List<ModelReview.Generation> answers = generate(session, state, reviewed, texts);
            String description = new ModelReviews(session.client()).description(id, state, Long.MAX_VALUE);
            if (description.equals(state.terms().name())) {
                output.progress("warning: judges get only the project's name as its description;"
                        + " its owner can add one with judge review");
            }
            var review =
                    new ModelReview(id, reviewed, state.models().get(reviewed - 1), Hash.digest(description), answers);
            requireShort(review.claim().text().length());
            session.client().forgetClock();
            output.print(JudgeCommands.file(session, key, judges, review.claim())
                    .with("round", reviewed)
                    .with("description", description)
                    .with("answers", ModelReviewReport.answers(review)));
        }
        return 0;
    }

    private static void requireShort(int characters) {
        if (characters > ModelReview.MAX_CHARACTERS) {
            throw CliException.users(
                    "TOO_LARGE",
                    "prompts and answers have more than the " + ModelReview.MAX_CHARACTERS + " characters of a review",
                    "give fewer or shorter prompts, or lower --max-tokens");
        }
    }

    private ProcessId judges(Session session) {
        ProcessId id = session.process(Kind.COURT, court);
        CourtState.Founded state = session.created(id, CourtState.Founded.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "there is no " + id, "see court list"));
        if (state.terms().models() == 0) {
            throw CliException.users(
                    "COURT_UNFIT", "people judge at " + id.brief(), "choose a court created with --models");
        }
        return id;
    }

    /** The round to review. */
    private int reviewable(ProjectState.Founded state) {
        if (RoundPolicies.access(state).isConfidential()) {
            throw CliException.users(
                    "MODEL_CONFIDENTIAL",
                    "the project is confidential, so judges cannot regenerate its model's answers",
                    "review a public project");
        }
        if (!generatesText(ModelDefinition.of(state.terms().recipe()))) {
            throw CliException.users(
                    "MODEL_UNSUPPORTED", "the project's model is no language model", "see its metric with model list");
        }
        int chosen = round == 0 ? state.ranking().best() : round;
        if (chosen < 1 || chosen > state.models().size() || state.isWithdrawn(chosen)) {
            throw CliException.users(
                    "NO_SUCH_MODEL",
                    round == 0
                            ? "the project has no model yet"
                            : "round " + round + " is not published, or was withdrawn",
                    "see model list");
        }
        return chosen;
    }

    private List<ModelReview.Generation> generate(
            Session session, ProjectState.Founded state, int reviewed, List<String> texts) {
        output.progress("fetching the model of round " + reviewed);
        List<ModelReview.Generation> answers = new ArrayList<>();
        try (var generator = new ReviewGenerator(loader(), session.client(), state, reviewed)) {
            for (String prompt : texts) {
                output.progress("answering prompt " + (answers.size() + 1) + " of " + texts.size());
                answers.add(answer(generator, prompt));
            }
        } catch (MarketModel.InvalidRequestException e) {
            throw CliException.users(
                    e.code(),
                    "prompt " + (answers.size() + 1) + " has no answer within the model's context and a review's "
                            + ModelReview.MAX_TOKENS + " tokens (" + e.problem() + ")",
                    "give fewer or shorter prompts, or lower --max-tokens");
        }
        return answers;
    }

    /** A model without a chat template continues the prompt instead. */
    private ModelReview.Generation answer(ReviewGenerator generator, String prompt) {
        ObjectNode chat = MarketJson.object();
        chat.putArray("messages").addObject().put("role", "user").put("content", prompt);
        try {
            return generator.generate(greedy(chat), () -> false);
        } catch (MarketModel.InvalidRequestException e) {
            if (!e.code().equals("MODEL_UNSUPPORTED")) {
                throw e;
            }
            return generator.generate(greedy(MarketJson.object().put("prompt", prompt)), () -> false);
        }
    }

    private String greedy(ObjectNode request) {
        Bytes json = MarketJson.write(request.put("max_tokens", maxTokens).put("temperature", 0));
        return new String(json.toArray(), StandardCharsets.UTF_8);
    }
}
