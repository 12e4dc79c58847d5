package computer.autonet.cli.node;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.practice.PracticeFolder;
import computer.autonet.service.practice.PracticeLayout;
import computer.autonet.service.practice.PracticeLayout.Listener;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What {@code network start} prints when the network is ready: its addresses, and commands to try (START-05). */
record PracticeBanner(PracticeFolder folder, PracticeLayout layout, String profile) {
    /** @param ids the nodes' process ids by name */
    void print(OutputOptions output, Genesis genesis, boolean created, Map<String, Long> ids) {
        String console = "http://" + layout.addresses(Listener.HTTP).get(0) + "/console/";
        String gateways = GatewayAddress.format(layout.addresses(Listener.GATEWAY));
        Map<String, String> commands = commands();

        var text = new Report()
                .with(
                        "network",
                        genesis.networkId().brief() + (created ? ", created in " : ", continued from ") + folder.path())
                .with(
                        "nodes",
                        ids.entrySet().stream()
                                .map(node -> node.getKey() + " (process " + node.getValue() + ")")
                                .collect(Collectors.joining(", ")))
                .with("gateways", gateways)
                .with("console", console)
                .with("judges", genesis.judgesCourt().map(ProcessId::brief))
                .with("profile", profile + ", selected while the network runs");
        commands.forEach(text::with);
        text.with("ready", "try these commands in another terminal; Ctrl-C stops the network");

        var json = new Report()
                .with("event", "ready")
                .with("network", genesis.networkId())
                .with("folder", folder.path())
                .with("created", created)
                .withObject("processes", ids)
                .with("gateways", gateways)
                .with("console", console)
                .with("judges", genesis.judgesCourt())
                .with("profile", profile);
        commands.forEach(json::with);
        output.lines(text.text().lines().toList(), json);
    }

    private Map<String, String> commands() {
        Map<String, String> commands = new LinkedHashMap<>();
        commands.put(
                "training",
                Program.called() + " train " + example("penguins.csv", " --label species", "TABLE.csv --label COLUMN")
                        + " --model auto --profile " + profile
                        + " --budget 100 --publish-data --out data/network-model");
        commands.put(
                "batch job",
                Program.called() + " infer --model sentence-transformers/all-MiniLM-L6-v2 --input "
                        + example("questions.txt", "", "TEXTS.txt") + " --profile " + profile
                        + " --budget 1 --out data/vectors.csv");
        if (layout.isCluster()) {
            String name = unusedName();
            commands.put(
                    "add a node",
                    Program.called() + " node --config " + word(folder.joinFile()) + " --name " + name + " --data-dir "
                            + word(folder.dataFolder(name)) + " --cluster-seeds "
                            + GatewayAddress.format(layout.addresses(Listener.CLUSTER)));
        }
        return commands;
    }

    /** The example's file with its flags, or the placeholder in an installation without examples. */
    private static String example(String name, String flags, String placeholder) {
        Path here = Path.of("").toAbsolutePath();
        Path file = here.resolve(System.getProperty("autonet.home", ""))
                .resolve("examples")
                .resolve(name);
        return Files.exists(file) ? word(file.startsWith(here) ? here.relativize(file) : file) + flags : placeholder;
    }

    private String unusedName() {
        return IntStream.rangeClosed('a', 'z')
                .mapToObj(Character::toString)
                .filter(letter -> layout.nodes().stream().noneMatch(letter::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
    }

    private static String word(Path path) {
        return Program.word(path.toString());
    }
}
