package computer.autonet.terminal;

import computer.autonet.audit.LogSource;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that selects a bridge. */
public final class BridgeOption {
    @Option(
            names = "--bridge",
            paramLabel = "ID",
            defaultValue = "${env:AUTONET_BRIDGE}",
            description = "The bridge (AUTONET_BRIDGE). Default: the only one that a guardian of the network created.")
    @Nullable
    String id;

    public BridgeLog find(LogSource source) {
        return find(source, Objects.requireNonNullElse(id, ""));
    }

    /** A bridge cannot exist under rules version 1, so the error then says how to upgrade. */
    public BridgeLog find(Session session) {
        session.require(RulesFeature.BRIDGES);
        BridgeLog log = find(new GatewayLogSource(session));
        if (id == null || id.isEmpty()) {
            // A listing can hide the bridge that was the default before.
            session.pins().require("bridge", log.id().toString());
        }
        BridgeContracts contracts = log.last().contracts();
        session.pins()
                .require(
                        "bridge/" + log.id().hash().toHex(),
                        contracts.chainId() + ":0x" + contracts.anchor().toHex() + ":0x"
                                + contracts.token().toHex());
        return log;
    }

    public static BridgeLog find(LogSource source, String id) {
        List<BridgeLog> found = BridgeLog.matching(source, id);
        if (found.size() != 1) {
            throw CliException.users(
                    "BRIDGE_UNKNOWN",
                    "found the logs of " + found.size()
                            + (id.isEmpty() ? " bridges that a guardian created" : " bridges with the id " + id),
                    "give --bridge with the id that bridge create printed");
        }
        return found.get(0);
    }
}
