package computer.autonet.cli.storage;

import computer.autonet.base.Identity;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.RouteKeyRequest;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet overlay}: inspects peer-to-peer routing. */
@Command(
        name = "overlay",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Inspect the overlay network that locates stored data (a diagnostic that may change).")
public final class OverlayCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public OverlayCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show or route");
    }

    private static Report report(OverlayNode node) {
        return new Report()
                .with("node", node.getId())
                .with("address", node.getAddress())
                .with("zone", node.getZone());
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = {
                "List a node's peers, nearest on the ring first, and whether they respond.",
                "The table counts peers by the length of the id prefix that they share with the node."
            },
            footer = "Example: autonet overlay show")
    int show(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector())) {
            var overlay = session.await(session.gateway().getOverlay(GetOverlayRequest.getDefaultInstance()));
            output.print(report(overlay.getSelf())
                    .with("account", new Identity(Ids.hash(overlay.getSelf().getIdentity())))
                    .with("health", health(overlay.getNodesList()))
                    .with("table", table(overlay))
                    .with(
                            "nodes",
                            overlay.getNodesList().stream()
                                    .map(node -> report(node)
                                            .with("leaf", node.getLeaf())
                                            .with("in table", node.getEntry())
                                            .with("micros", node.getRoundTripMicros())
                                            .with("silent seconds", node.getSilentMillis() / 1_000)
                                            .with("unanswered", node.getUnanswered()))
                                    .toList()));
        }
        return 0;
    }

    private static String health(List<OverlayNode> nodes) {
        if (nodes.isEmpty()) {
            return "it knows no other node";
        }
        long answering =
                nodes.stream().filter(node -> node.getUnanswered() == 0).count();
        long longest =
                nodes.stream().mapToLong(OverlayNode::getSilentMillis).max().orElseThrow();
        return answering + " of " + Plural.count(nodes.size(), "node") + " answered when last asked, each in the last "
                + Plural.count(longest / 1_000 + 1, "second");
    }

    /** How full each row of the table is that has somebody. */
    private static List<Report> table(GetOverlayResponse overlay) {
        OverlayId self = OverlayId.ofHex(overlay.getSelf().getId());
        return overlay.getNodesList().stream()
                .filter(OverlayNode::getEntry)
                .collect(Collectors.groupingBy(
                        node -> self.shared(OverlayId.ofHex(node.getId())), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(row -> new Report().with("same digits", row.getKey()).with("nodes", row.getValue()))
                .toList();
    }

    @Command(
            name = "route",
            mixinStandardHelpOptions = true,
            description = "Show the route to the node nearest to a key.",
            footer = "Example: autonet overlay route HEX")
    int route(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "KEY", description = "32 hex digits, or a 64-digit blob id.") String key) {
        try (Session session = gateway.open(equipment.connector())) {
            var way = session.await(session.gateway()
                            .routeKey(RouteKeyRequest.newBuilder().setKey(key).build()))
                    .getWayList();
            output.print(new Report()
                    .with("hops", way.size() - 1)
                    .with("way", way.stream().map(OverlayCommands::report).toList()));
        }
        return 0;
    }
}
