package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.FolderCopy;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.KeyspaceSnapshot;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator's mistakes on three nodes and Cassandra, while payments go through every gateway. Each acknowledged payment is kept,
 * or else all nodes stop and report the loss. The seed orders the mistakes and picks their nodes.
 * {@code -Dautonet.soak.mistakes=N} sets how many a trial makes; the default is each kind once.
 */
@Tag("soak")
class MistakesSoak {
    private enum Mistake {
        SETTING,
        KEYSPACE,
        SEEDS,
        DATA_FOLDER,
        DATABASE_UNDER_NODES,
        DATABASE_WHILE_STOPPED
    }

    private static final int MISTAKES = Integer.getInteger("autonet.soak.mistakes", Mistake.values().length);
    private static final int NODES = ThreeNodes.NAMES.size();
    private static final long SECONDS = 90;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path trials;

    @Test
    void jrn28EachAcknowledgedPaymentIsKeptOrTheNodesStopAndReportItsLoss() throws Exception {
        Campaign.run("mistakes", seed -> {
            Path folder = Files.createDirectory(trials.resolve(seed + ""));
            String keyspace = "mistakes_" + seed;
            try (ThreeNodes cluster = ThreeNodes.lenient(folder, TestCassandra.shared(), keyspace, false);
                    var load = new PaymentLoad(cluster)) {
                return new Trial(folder, keyspace, cluster, load, new Random(seed)).run();
            }
        });
    }

    private record Trial(Path folder, String keyspace, ThreeNodes cluster, PaymentLoad load, Random random) {
        String run() throws Exception {
            List<Mistake> mistakes = new ArrayList<>();
            while (mistakes.size() < MISTAKES) {
                List<Mistake> all = new ArrayList<>(List.of(Mistake.values()));
                Collections.shuffle(all, random);
                mistakes.addAll(all.subList(0, Math.min(all.size(), MISTAKES - mistakes.size())));
            }
            load.awaitMore();
            for (Mistake mistake : mistakes) {
                int node = random.nextInt(NODES);
                System.out.println(
                        mistake + " on node " + ThreeNodes.NAMES.get(node) + ", after " + load.count() + " payments");
                make(mistake, node);
                load.awaitMore();
            }
            int lost = load.verify(folder.resolve("export"));
            return mistakes + ": " + load.count() + " payments acknowledged, " + lost
                    + " lost with a report, none without";
        }

        private void make(Mistake mistake, int node) throws Exception {
            switch (mistake) {
                case SETTING -> {
                    stop(node);
                    refused(node, "process.shards = " + (17 + random.nextInt(50)), "SETTINGS_DIFFER");
                    refused(node, "journal = embedded", "JOURNAL_DIFFERS");
                    cluster.again(node);
                }
                case KEYSPACE -> {
                    stop(node);
                    String other = "cassandra.keyspace = " + keyspace + "_" + load.count();
                    refused(node, other, "JOURNAL_DIFFERS");
                    cluster.wipe(node);
                    refused(node, other, "SETTINGS_DIFFER");
                    cluster.again(node);
                }
                case SEEDS -> {
                    stop(node);
                    int seed = random.nextBoolean() ? cluster.clusterPorts.get(node) : Local.freePort();
                    startWith(
                            node,
                            random.nextBoolean() ? LocalMembers.seeds() : LocalMembers.seeds(seed),
                            () -> cluster.joined(node));
                }
                case DATA_FOLDER -> restoreFolder(node);
                case DATABASE_UNDER_NODES, DATABASE_WHILE_STOPPED -> restoreDatabase(mistake, node);
            }
        }

        private void stop(int node) throws Exception {
            Forked running = cluster.nodes.get(node);
            if (random.nextBoolean()) {
                running.kill();
            } else {
                running.terminate();
                assertThat(running.status(SECONDS)).as(running.text()).isZero();
            }
        }

        private interface Outcome {
            void await() throws Exception;
        }

        /** The file is corrected again as soon as the outcome is known. */
        private void startWith(int node, String setting, Outcome outcome) throws Exception {
            Path file = cluster.settings(node);
            String correct = Files.readString(file);
            Files.writeString(file, correct + "\nautonet { " + setting + " }\n");
            cluster.start(node);
            outcome.await();
            Files.writeString(file, correct);
        }

        private void refused(int node, String setting, String code) throws Exception {
            startWith(node, setting, () -> ends(node, code));
            assertThat(cluster.nodes.get(node).lines("joined")).isZero();
        }

        private void ends(int node, String code) throws Exception {
            Forked running = cluster.nodes.get(node);
            assertThat(running.status(SECONDS)).as(running.text()).isEqualTo(2);
            assertThat(running.text()).containsPattern("(?m)^" + code + ": ");
        }

        private void restoreFolder(int node) throws Exception {
            stop(node);
            FolderCopy copy = FolderCopy.take(cluster.data(node), folder.resolve("copy-" + load.count()));
            cluster.again(node);
            load.awaitMore();
            assertThat(cluster.nodes.get(node).text()).doesNotContain("DATA_DIR_RESTORED");
            stop(node);
            copy.putBack();
            cluster.again(node);
            assertThat(cluster.nodes.get(node).text()).contains("DATA_DIR_RESTORED: ");
        }

        private void restoreDatabase(Mistake mistake, int first) throws Exception {
            int before = load.count();
            KeyspaceSnapshot snapshot = KeyspaceSnapshot.take(TestCassandra.shared(), keyspace);
            load.awaitMore();
            if (mistake == Mistake.DATABASE_WHILE_STOPPED) {
                for (Forked node : cluster.nodes) {
                    node.kill();
                }
                snapshot.load();
                startAll();
            } else {
                snapshot.load();
            }
            for (int node = 0; node < NODES; node++) {
                ends(node, "JOURNAL_(BEHIND|DIFFERS)");
            }
            load.reportedLostFrom(before);

            // Running nodes may have written while the tables were being replaced.
            snapshot.load();
            Printed.by("restore", "--in-place", "--config", cluster.settings(first) + "");
            startAll();
            cluster.whole();
        }

        private void startAll() throws Exception {
            for (int node = 0; node < NODES; node++) {
                cluster.start(node);
            }
        }
    }
}
