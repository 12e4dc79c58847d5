package computer.autonet.app.bench;

import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.ml.federation.SingleMemberSums;
import computer.autonet.ml.federation.StudyResult;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.federation.FederationTerms;
import computer.autonet.service.node.SiblingJvm;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Five members train on Adult through secure sums, beside Flower's SecAgg+ and beside training on the pooled rows. Both systems run
 * twice: deployed, with a server and a program for each member on loopback, and in one process without a network. CPU times are totals
 * over new processes, and include their start. Flower gets encoded rows, whereas our members also read CSV files and agree on a schema.
 */
final class FederationBenchmark implements Benchmark {
    private static final int MANY = 32;

    /** What a {@link FederationProcess} reports. */
    private record Cost(double cpuSeconds, double bytesSent, double bytesReceived) {
        static Cost of(Process process) throws IOException {
            String[] figures = line(process).split(" ", -1);
            return new Cost(
                    Double.parseDouble(figures[0]), Double.parseDouble(figures[1]), Double.parseDouble(figures[2]));
        }
    }

    private final Set<String> parts = new TreeSet<>(Set.of("local", "deployed", "many"));

    /** Measures the named parts, or all if none is named. The others need {@code local}, so it always runs. */
    FederationBenchmark(List<String> names) {
        Benchmark.retainParts(name(), parts, names);
    }

    @Override
    public String name() {
        return "federation";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Path adult = adultFolder(System.getenv());
        Path folder = scratch.resolve("five");
        AdultMembers.Split split = AdultMembers.write(adult, folder, Integer.MAX_VALUE, AdultMembers.FIVE_SHARES, 1);
        int members = split.members().size();
        SortedMap<String, Object> figures = new TreeMap<>();
        Cost local = inOneProcess(folder, members, figures);
        figures.put("oneProcessCpuSeconds", local.cpuSeconds());

        SavedModel model = ModelFolder.read(FederationProcess.modelFolder(folder, 0));
        double accuracy = 100 * StudyResult.score(model, split.test());
        figures.put("accuracyPercent", accuracy);
        try (FederatedLearner all = FederationProcess.learner(split.pooled())) {
            double pooled =
                    100 * StudyResult.score(all.run(new SingleMemberSums()).model(), split.test());
            figures.put("pooledAccuracyPercent", pooled);
            figures.put("pointsBelowPooled", pooled - accuracy);
        }
        OptionalDouble deployed =
                parts.contains("deployed") ? OptionalDouble.of(deployed(folder, members)) : OptionalDouble.empty();
        deployed.ifPresent(cpu -> figures.put("deployedCpuSeconds", cpu));
        if (parts.contains("many")) {
            Path many = scratch.resolve("many");
            var unused = AdultMembers.write(adult, many, Integer.MAX_VALUE, Collections.nCopies(MANY, 1.0 / MANY), 1);
            figures.put(
                    "oneProcessCpuSeconds" + MANY,
                    inOneProcess(many, MANY, figures).cpuSeconds());
        }
        Optional<PyTorchPeer> flower = FlowerPeer.start(scratch, model, split, FederationTerms.threshold(members, 1));
        if (flower.isPresent()) {
            try (PyTorchPeer peer = flower.get()) {
                compare(peer, local.cpuSeconds(), deployed, figures);
            }
        }
        return figures;
    }

    private static void compare(PyTorchPeer flower, double local, OptionalDouble deployed, Map<String, Object> figures)
            throws IOException {
        double flowerLocal = flower.seconds("oneProcess");
        figures.put("flowerVersion", flower.version());
        figures.put("flowerOneProcessCpuSeconds", flowerLocal);
        figures.put("oneProcessCpuRatio", local / flowerLocal);
        figures.put("flowerBytesPerMember5", Math.round(flower.seconds("bytes")));
        if (deployed.isPresent()) {
            double flowerDeployed = flower.seconds("deployed");
            figures.put("flowerDeployedCpuSeconds", flowerDeployed);
            figures.put("deployedCpuRatio", deployed.getAsDouble() / flowerDeployed);
        }
        figures.put("flowerAccuracyPercent", 100 * flower.seconds("accuracy"));
    }

    static Path adultFolder(Map<String, String> environment) {
        String remedy = "put the gzipped files of UCI Adult in DIR/data/adult, and set AUTONET_TEST_DATA=DIR";
        String data = environment.getOrDefault("AUTONET_TEST_DATA", "");
        Path folder = Path.of(data.isEmpty() ? "../shared" : data, "data/adult");
        if (!Files.isRegularFile(folder.resolve("adult.data.gz"))
                || !Files.isRegularFile(folder.resolve("adult.test.gz"))) {
            throw new UserError("DATA_MISSING", folder + " lacks adult.data.gz or adult.test.gz", remedy);
        }
        return folder;
    }

    private static Cost inOneProcess(Path folder, int members, Map<String, Object> figures) throws IOException {
        Process process = start("everybody", folder, members);
        try {
            Cost cost = Cost.of(process);
            figures.put("bytesSentPerMember" + members, Math.round(cost.bytesSent()));
            figures.put("bytesReceivedPerMember" + members, Math.round(cost.bytesReceived()));
            return cost;
        } finally {
            end(List.of(process));
        }
    }

    /** The CPU seconds of a node and of each member's JVM. */
    private static double deployed(Path folder, int members) throws IOException {
        Process node = start("node", folder, members);
        List<Process> processes = new CopyOnWriteArrayList<>(List.of(node));
        try {
            String gateway = "127.0.0.1:" + line(node);
            for (int index = 0; index < members; index++) {
                Process member = start("member", folder, members, Integer.toString(index), gateway);
                processes.add(member);
                // The others would wait for a failed member for ever.
                var unused = member.onExit().thenAccept(ended -> {
                    if (ended.exitValue() != 0) {
                        processes.forEach(Process::destroyForcibly);
                    }
                });
            }
            double seconds = 0;
            for (Process member : processes.subList(1, processes.size())) {
                seconds += Cost.of(member).cpuSeconds();
            }
            node.getOutputStream().close();
            return seconds + Cost.of(node).cpuSeconds();
        } finally {
            end(processes);
        }
    }

    private static Process start(String role, Path folder, int members, String... more) throws IOException {
        return SiblingJvm.of(
                        FederationProcess.class,
                        Stream.concat(Stream.of(role, folder.toString(), Integer.toString(members)), Stream.of(more))
                                .toArray(String[]::new))
                .start();
    }

    private static String line(Process process) throws IOException {
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("a process of the federation ended without a result");
        }
        return line;
    }

    /** Waits, so that nothing writes to the folder while it is deleted. */
    private static void end(List<Process> processes) {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
