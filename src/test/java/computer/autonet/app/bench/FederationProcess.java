package computer.autonet.app.bench;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.HostPort;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One JVM of {@link FederationBenchmark}. Its last line of output has its CPU seconds, and its members' mean bytes sent and received. */
public final class FederationProcess {
    static final StudySettings SETTINGS =
            StudySettings.ofTable("bench", AdultMembers.LABEL, AdultMembers.CLASSES, Optional.empty());
    /** Nobody leaves, so no sum waits this long. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private record Traffic(double sent, double received) {}

    private FederationProcess() {}

    /** Takes a role, the folder with the members' files, the number of members, and for a member its index and its gateway. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.setProperty("autonet.terminal.level", "ERROR");
        Path folder = Path.of(arguments[1]);
        int members = Integer.parseInt(arguments[2]);
        var study = new Study(SETTINGS, LocalFederation.identities(members), 1, false, PATIENCE);
        switch (arguments[0]) {
            case "node" -> node(folder, members);
            case "member" -> member(folder, study, Integer.parseInt(arguments[3]), HostPort.parse(arguments[4]));
            default -> everybody(folder, study);
        }
    }

    /** Prints its port, and runs until its input ends. */
    private static void node(Path folder, int members) throws IOException {
        try (Node node = Node.start(
                NodeConfig.embedded(folder.resolve("node"), 0), LocalFederation.genesis(members), new NoTraining())) {
            System.out.println(node.gateway().orElseThrow().getPort());
            System.in.transferTo(OutputStream.nullOutputStream());
            report(List.of(new Traffic(0, 0)));
        }
    }

    private static void member(Path folder, Study study, int index, HostPort address) throws InterruptedException {
        try (RemoteGateway gateway = RemoteGateway.at(address, Duration.ofMinutes(1));
                FederationMember member = FederationMember.open(
                        new NetworkClient(gateway),
                        LocalFederation.key(index),
                        study,
                        new WorkFolder(folder.resolve("work-" + index)),
                        FederationListener.NONE)) {
            report(List.of(train(folder, index, member)));
        }
    }

    private static void everybody(Path folder, Study study) throws IOException, InterruptedException {
        try (var network =
                LocalFederation.open(folder.resolve("local"), study.members().size())) {
            report(network.runAll(index -> {
                try (FederationMember member = network.member(index, study, FederationListener.NONE)) {
                    return train(folder, index, member);
                }
            }));
        }
    }

    /** Leaves out the model that a member trains alone, for which Flower has no counterpart. */
    private static Traffic train(Path folder, int index, FederationMember member) throws InterruptedException {
        try (FederatedLearner learner = learner(folder.resolve("member-" + (index + 1) + ".csv"))) {
            member.join(learner.columns(), learner.fingerprint());
            learner.run(member).save(modelFolder(folder, index));
            return new Traffic((double) member.bytesSent(), (double) member.bytesReceived());
        }
    }

    static FederatedLearner learner(Path data) {
        return FederatedLearner.open(
                SETTINGS, data, ReadOptions.DEFAULTS, data.resolveSibling("ledger"), 1, line -> {});
    }

    static Path modelFolder(Path folder, int index) {
        return folder.resolve("model-" + index);
    }

    private static void report(List<Traffic> members) {
        System.out.println(Senders.cpuNanos(ProcessHandle.current()) / 1e9 + " "
                + members.stream().mapToDouble(Traffic::sent).average().orElseThrow() + " "
                + members.stream().mapToDouble(Traffic::received).average().orElseThrow());
    }
}
