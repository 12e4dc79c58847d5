package computer.autonet.cli.train;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.cli.federation.FederatedTraining;
import computer.autonet.cli.federation.StudyFile;
import computer.autonet.cli.progress.Screen;
import computer.autonet.engine.federation.Study;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The flag that makes {@code train} a member of a federation, and the other flags that it allows. */
@Topic("Training in a federation")
final class FederationFlags {
    /** A list of what is allowed, so that a later flag is never silently ignored. */
    private static final Set<String> ALLOWED = Set.of(
            "--federation",
            "--as",
            "--out",
            "--test",
            "--data-dir",
            "--threads",
            "--json",
            "--profile",
            "--gateway",
            "--ca",
            "--client-certificate",
            "--timeout",
            "--keystore",
            "--password-file",
            "--encoding",
            "--sheet",
            "--decimal",
            "--date-order");

    /** Flags that have a setting of the same name in the study file. */
    private static final Set<String> SETTINGS =
            Set.of("--label", "--text", "--model", "--ignore", "--categorical", "--lora", "--rounds", "--steps");

    @Option(
            names = "--federation",
            paramLabel = "FILE",
            description = "Train with the other members of this study file. No row leaves your machine.")
    @Nullable
    Path study;

    boolean isGiven() {
        return study != null;
    }

    /** Takes part with the command's other options. The member's records go beside its keystore, so that any directory resumes. */
    Report train(TrainCommand command, Screen screen) throws IOException, InterruptedException {
        Study agreed = StudyFile.read(Objects.requireNonNull(study));
        SigningKey key = command.keystore.signer(new Pkcs12KeyFiles(), Objects.requireNonNull(command.network.owner));
        Path keystore = command.keystore.keystore;
        var files = new FederatedTraining.Locations(
                Objects.requireNonNull(command.data),
                command.out,
                Objects.requireNonNullElse(command.dataDir, keystore.resolveSibling("federations")),
                keystore.resolveSibling("privacy-ledger"),
                Optional.ofNullable(command.test));
        try (Session session = command.gateway.open(new GrpcConnector())) {
            return new FederatedTraining(agreed, key, files, screen)
                    .run(session, command.reading.options(), command.threads);
        }
    }

    /** Refuses each flag that has no meaning for a member, by name. */
    static void check(ParseResult given, boolean hasData, boolean hasGateway, boolean hasSigner) {
        for (OptionSpec option : given.matchedOptions()) {
            String flag = option.longestName();
            if (SETTINGS.contains(flag)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation, because all members must agree on it",
                        "write " + flag.substring(2) + "=... in the study file instead");
            }
            if (!ALLOWED.contains(flag)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation",
                        "remove it: the study file decides the training, nobody is paid, and the same command resumes");
            }
        }
        if (!hasData || !hasGateway || !hasSigner) {
            throw new UserError(
                    "FLAG_MISSING",
                    "--federation needs " + (!hasData ? "your data" : !hasGateway ? "--gateway" : "--as"),
                    "write train DATA --federation FILE --gateway HOST:PORT --as NAME, or --profile NAME for both");
        }
    }
}
