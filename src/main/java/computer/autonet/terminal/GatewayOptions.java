package computer.autonet.terminal;

import computer.autonet.base.ProcessId;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags that set the gateway and the timeout. */
@Topic("Gateway")
public final class GatewayOptions {
    /** A day. */
    private static final long MOST_SECONDS = 24 * 3600;

    @Mixin
    public GatewayAddress gateway = new GatewayAddress();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = TimeConverters.Seconds.class,
            defaultValue = "60",
            description = "Timeout per request (default: ${DEFAULT-VALUE}).")
    long timeoutSeconds = 60;

    /** How long one answer may take. */
    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }

    /** For transfers, which may take as long as they move. Whether somebody answers at all is known before. */
    public Session openPatiently(Connector connector) {
        try (Session session = open(connector)) {
            var unused = session.await(session.gateway().serves());
        }
        return connector.connect(gateway, Duration.ofSeconds(MOST_SECONDS));
    }

    public Session open(Connector connector) {
        return connector.connect(gateway, checkedTimeout());
    }

    /** The timeout; refuses one that is out of range. */
    public Duration checkedTimeout() {
        if (timeoutSeconds < 1 || timeoutSeconds > MOST_SECONDS) {
            throw CliException.users(
                    "TIMEOUT_INVALID", "--timeout is " + timeoutSeconds, "give --timeout 1 to " + MOST_SECONDS);
        }
        return timeout();
    }

    /** The program with this id. Only a short id needs a connection, to look it up (CLI-12). */
    public ProcessId program(Connector connector, String text) {
        if (!Session.isShortProgram(text)) {
            return Parse.program(text);
        }
        try (Session session = open(connector)) {
            return session.program(text);
        }
    }

    /** Completes an owner that is a short process id, such as {@code project:1234abcd}; any other stays as it is. */
    String completeOwner(Connector connector, String text) {
        if (!text.contains(":") || !Session.isShort(text)) {
            return text;
        }
        try (Session session = open(connector)) {
            return session.process(text).toString();
        }
    }
}
