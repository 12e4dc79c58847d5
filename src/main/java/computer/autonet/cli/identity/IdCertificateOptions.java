package computer.autonet.cli.identity;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags of the commands that sign a certificate. */
final class IdCertificateOptions {
    private static final Duration MAX_AGENT_LIFE = Duration.ofDays(30);
    private static final Duration MAX_LIFE = Duration.ofDays(36_500);
    private static final int MAX_HOST_CHARACTERS = 900;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "Lifetime of the certificate (default: 1d for an agent, 1y for a human, 10y for an organisation).")
    @Nullable
    String time;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "DNS name or IP address at which the holder serves TLS; repeatable (default: as before).")
    List<String> hosts = new ArrayList<>();

    @Option(names = "--out", paramLabel = "DIR", description = "Write the chain (tls.crt) and its root (ca.crt) here.")
    @Nullable
    Path out;

    /** Validates all flags, so call it before anything is changed. */
    Duration lifetime(HolderKind kind) {
        if (!hosts.stream().allMatch(TlsAuthority::isHost) || hosts.toString().length() > MAX_HOST_CHARACTERS) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "a --host is invalid, or there are too many",
                    "give DNS names or IP addresses without ports, " + MAX_HOST_CHARACTERS + " characters in all");
        }
        if (out != null && Files.exists(out) && !Files.isDirectory(out)) {
            throw CliException.users("FLAG_INVALID", out + " is a file", "give --out a folder");
        }
        if (time == null) {
            return Duration.ofDays(
                    switch (kind) {
                        case AGENT -> 1;
                        case HUMAN -> 365;
                        case ORGANISATION -> 3_650;
                    });
        }
        return duration(time, kind == HolderKind.AGENT ? MAX_AGENT_LIFE : MAX_LIFE);
    }

    /** The value of a {@code --time} flag. */
    static Duration duration(String text) {
        return duration(text, MAX_LIFE);
    }

    private static Duration duration(String text, Duration limit) {
        Duration value = Parse.time("--time", text);
        if (value.toSeconds() < 1 || value.compareTo(limit) > 0) {
            throw CliException.users("FLAG_INVALID", "--time is " + text, "give 1s to " + limit.toDays() + "d");
        }
        return value;
    }
}
