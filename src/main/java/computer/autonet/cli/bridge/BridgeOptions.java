package computer.autonet.cli.bridge;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.client.Freshness;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The flags that most bridge commands share. */
final class BridgeOptions {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    BridgeOption bridge = new BridgeOption();

    /** Prints the result of an action on a node's bridge. */
    int run(CliContext context, BiFunction<Session, BridgeLog, Report> action) {
        try (Session session = gateway.open(context.connector())) {
            output.print(action.apply(session, bridge.find(session)));
        }
        return 0;
    }

    /** The same, from an export if one is given. */
    int run(CliContext context, @Nullable Path export, Function<BridgeLog, Report> action) {
        if (export == null) {
            // The chain checks claims and exits, which must work long after the last checkpoint.
            try (Session session = gateway.open(context.connector()).at(Freshness.FIXED)) {
                output.print(action.apply(bridge.find(session)));
            }
            return 0;
        }
        output.print(action.apply(in(export)));
        return 0;
    }

    BridgeLog in(Path export) {
        return bridge.find(new ExportSource(new ExportFolder(export)));
    }
}
