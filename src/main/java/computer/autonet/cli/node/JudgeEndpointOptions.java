package computer.autonet.cli.node;

import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.adapter.llm.RulingMethod;
import computer.autonet.service.exam.ExamRecord;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.TimeConverters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** How {@code judge serve} and {@code judge exam} ask an endpoint. */
final class JudgeEndpointOptions {
    @Option(names = "--key-file", paramLabel = "FILE", description = "File with the endpoint's API key, if required.")
    @Nullable
    Path keyFile;

    @Option(
            names = "--one-token",
            description =
                    "Ask the endpoint for no reason, and rule by the log-probabilities of one token. Far less accurate.")
    boolean oneToken;

    @Option(
            names = "--without-probabilities",
            description = "Ask the endpoint for no reason, but twice for a ruling's number, with the rulings in both "
                    + "orders, and require the same answer. Unreliable with small models.")
    boolean plain;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            converter = TimeConverters.Seconds.class,
            defaultValue = "120",
            description = "Timeout for one model response (default: ${DEFAULT-VALUE}).")
    long patience = 120;

    /** Refuses these flags without an endpoint. */
    void check(CommandSpec command) {
        new GivenFlags(command)
                .onlyWith("--endpoint", "--key-file", "--one-token", "--without-probabilities", "--patience");
        if (oneToken && plain) {
            throw new ParameterException(
                    command.commandLine(), "give only one of --one-token and --without-probabilities");
        }
    }

    private RulingMethod method() {
        return plain ? RulingMethod.BOTH_ORDERS : oneToken ? RulingMethod.ONE_TOKEN : RulingMethod.REASONS;
    }

    ChatJudge judge(List<URI> endpoints, String model, long tokensPerDay, Consumer<String> notices) throws IOException {
        return new ChatJudge(
                ChatEndpoint.all(endpoints, model, TextFile.token(keyFile), Duration.ofSeconds(patience), tokensPerDay),
                method(),
                notices);
    }

    ExamRecord record(URI endpoint, String model) {
        return ExamRecord.ofUser(endpoint, model, method());
    }
}
