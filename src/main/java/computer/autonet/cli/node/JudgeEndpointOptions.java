package computer.autonet.cli.node;

import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatJudge;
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

/** How {@code judge serve} and {@code judge exam} ask an endpoint. */
final class JudgeEndpointOptions {
    @Option(names = "--key-file", paramLabel = "FILE", description = "File with the endpoint's API key, if required.")
    @Nullable
    Path keyFile;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            converter = TimeConverters.Seconds.class,
            defaultValue = "120",
            description = "Timeout for one model response (default: ${DEFAULT-VALUE}).")
    long patience = 120;

    /** Refuses these flags without an endpoint. */
    void check(CommandSpec command) {
        new GivenFlags(command).onlyWith("--endpoint", "--key-file", "--patience");
    }

    ChatJudge judge(List<URI> endpoints, String model, long tokensPerDay, Consumer<String> notices) throws IOException {
        return new ChatJudge(
                ChatEndpoint.all(endpoints, model, TextFile.token(keyFile), Duration.ofSeconds(patience), tokensPerDay),
                notices);
    }

    ExamRecord record(URI endpoint, String model) {
        return ExamRecord.ofUser(endpoint, model);
    }
}
