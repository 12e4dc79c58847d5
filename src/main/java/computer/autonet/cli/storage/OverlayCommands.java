package computer.autonet.cli.storage;

import computer.autonet.base.Identity;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.overlay.SimulatedOverlay;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.RouteKeyRequest;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code autonet overlay}: inspects and simulates peer-to-peer routing. */
@Command(
        name = "overlay",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Inspect and simulate the overlay network that locates stored data.")
public final class OverlayCommands implements Runnable {
    private static final int MOST_NODES = 1_000_000;
    private static final int MOST_ROUTES = 10_000_000;

    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public OverlayCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, route or simulate");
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
        return answering + " of " + Report.count(nodes.size(), "node") + " answered when last asked, each in the last "
                + Report.count(longest / 1_000 + 1, "second");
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

    @Command(
            name = "simulate",
            mixinStandardHelpOptions = true,
            description = {
                "Simulate routing between many nodes in memory, and count the hops.",
                "With --kill, also measure after node failures, before and after they are detected.",
                "With --malicious, also measure with nodes that drop messages."
            },
            footer = "Example: autonet overlay simulate --nodes 100000 --kill 10 --malicious 20")
    int simulate(
            @Mixin OutputOptions output,
            @Option(
                            names = "--nodes",
                            paramLabel = "N",
                            defaultValue = "10000",
                            description = "Number of nodes (default: ${DEFAULT-VALUE}).")
                    int nodes,
            @Option(
                            names = "--routes",
                            paramLabel = "N",
                            defaultValue = "20000",
                            description = "Messages per measurement (default: ${DEFAULT-VALUE}).")
                    int routes,
            @Option(
                            names = "--kill",
                            converter = Percent.class,
                            paramLabel = "PERCENT",
                            defaultValue = "0",
                            description = "Percentage of nodes that fail simultaneously.")
                    int kill,
            @Option(
                            names = "--malicious",
                            converter = Percent.class,
                            paramLabel = "PERCENT",
                            defaultValue = "0",
                            description = "Percentage of nodes that drop messages instead of forwarding them.")
                    int malicious,
            @Option(
                            names = "--seed",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Random seed (default: ${DEFAULT-VALUE}).")
                    long seed) {
        require(nodes >= 2 && nodes <= MOST_NODES, "--nodes " + nodes, "ask for 2 to " + MOST_NODES);
        require(routes >= 1 && routes <= MOST_ROUTES, "--routes " + routes, "ask for 1 to " + MOST_ROUTES);
        require(kill >= 0 && kill <= 90, "--kill " + kill, "ask for 0 to 90 percent");
        require(malicious >= 0 && malicious <= 90, "--malicious " + malicious, "ask for 0 to 90 percent");
        require(seed >= 0, "--seed " + seed, "use 0 or more");
        var overlay = new SimulatedOverlay(seed, nodes);
        SimulatedOverlay.Routes healthy = overlay.send(routes, false);
        Report report = new Report()
                .with("nodes", nodes)
                .with("routes", routes)
                .with("mean hops", rounded(healthy.meanHops()))
                .with("delivered", share(healthy));
        report.with(
                "distribution",
                healthy.hops().entrySet().stream()
                        .map(row -> new Report().with("hops", row.getKey()).with("routes", row.getValue()))
                        .toList());
        if (kill > 0) {
            overlay.kill(kill);
            SimulatedOverlay.Routes broken = overlay.send(routes, false);
            overlay.repair();
            SimulatedOverlay.Routes repaired = overlay.send(routes, false);
            report.with("mean hops after failures", rounded(broken.meanHops()))
                    .with("delivered after failures", share(broken))
                    .with("mean hops after repair", rounded(repaired.meanHops()))
                    .with("delivered after repair", share(repaired));
        }
        if (malicious > 0) {
            overlay.corrupt(malicious);
            report.with("delivered on one route", share(overlay.send(routes, false)))
                    .with("delivered on redundant routes", share(overlay.send(routes, true)));
        }
        output.print(report);
        return 0;
    }

    /** {@code 10} or {@code 10%}. */
    static final class Percent implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("[+-]?[0-9]{1,9}%?")) {
                throw new TypeConversionException("'" + text + "' is not a whole percentage, such as 10%");
            }
            return Integer.valueOf(text.endsWith("%") ? text.substring(0, text.length() - 1) : text);
        }
    }

    private static void require(boolean condition, String what, String remedy) {
        if (!condition) {
            throw CliException.users("FLAG_INVALID", what, remedy);
        }
    }

    private static double rounded(double hops) {
        return Math.round(hops * 1_000) / 1_000.0;
    }

    private static String share(SimulatedOverlay.Routes routes) {
        return String.format(Locale.ROOT, "%.2f %%", 100.0 * routes.delivered() / routes.sent());
    }
}
