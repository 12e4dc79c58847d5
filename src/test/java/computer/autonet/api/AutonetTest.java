package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class AutonetTest {
    private static final Path PENGUINS = Path.of("examples/penguins.csv");

    @TempDir
    Path folder;

    private TrainOptions options(Path data, String name) {
        return TrainOptions.of(data)
                .label("species")
                .model("auto")
                .rounds(2)
                .out(folder.resolve(name))
                .dataDir(folder.resolve(name + "-run"));
    }

    private static void assertFails(String code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        AutonetException.class,
                        e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
    }

    @Test
    void roundsAndWarningsAreTypedAndAgreeWithTheResult() throws IOException {
        Path oneClass = Files.write(
                folder.resolve("gentoo.csv"),
                List.of(Files.readAllLines(PENGUINS).get(0), "Gentoo,Biscoe,48.15,15.05,219,5010,male,2009"));
        List<Progress> events = new ArrayList<>();

        TrainResult result = Autonet.train(options(PENGUINS, "model").test(oneClass), events::add);

        List<Progress.Round> rounds = events.stream()
                .filter(Progress.Round.class::isInstance)
                .map(Progress.Round.class::cast)
                .toList();
        assertThat(rounds).map(Progress.Round::number).containsExactly(1, 2);
        assertThat(rounds.get(1).model()).isEqualTo(result.hash());
        assertThat(rounds.get(1).metrics()).containsOnlyKeys("loss", "accuracy");
        assertThat(result.metrics().get("accuracy")).isBetween(0.95, 1.0);
        assertThat(result.warnings())
                .anyMatch(warning -> warning.message().startsWith("all labels of the test set are equal"));
        assertThat(events).containsAll(result.warnings());
    }

    @Test
    void aTrainingThatIsCancelledAtEachStageContinuesToTheSameModel() {
        TrainOptions options = options(PENGUINS, "model");
        Thread caller = Thread.currentThread();
        for (String stage : List.of(
                "reading the data",
                "uploading shard",
                "the budget is paid",
                "training   ",
                "    1 ",
                "the model is saved")) {
            assertFails(
                    "INTERRUPTED",
                    () -> Autonet.train(options, event -> {
                        if (event.text().startsWith(stage)) {
                            caller.interrupt();
                        }
                    }));
            assertThat(Thread.interrupted()).as(stage).isTrue();
        }
        List<String> lines = new ArrayList<>();

        assertThat(Autonet.train(options, event -> lines.add(event.text())).hash())
                .isEqualTo(Autonet.train(options(PENGUINS, "whole")).hash());
        assertThat(lines).anyMatch(line -> line.startsWith("resuming"));
    }

    @Test
    void aListenerThatThrowsOnASolversThreadEndsTheCallAndItsThreads() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        List<Thread> started = new ArrayList<>();
        var failure = new UncheckedIOException(new IOException("the listener's own"));

        assertThatThrownBy(() ->
                        Autonet.train(options(PENGUINS, "model").model("mlp").rounds(1000), event -> {
                            if (event.text().contains(", step ")) {
                                started.addAll(Thread.getAllStackTraces().keySet());
                                throw failure;
                            }
                        }))
                .isSameAs(failure);

        started.removeIf(
                thread -> before.contains(thread) || !thread.getName().matches("autonet-(host|work|models|blob).*"));
        assertThat(started).isNotEmpty();
        for (Thread thread : started) {
            thread.join(30_000);
            assertThat(thread.isAlive()).as(thread.getName()).isFalse();
        }
    }

    /** Every participant refers to the listener. A request that was open at the end holds it until its retries are used up. */
    @Test
    void aFinishedTrainingIsGarbageCollected() {
        WeakReference<?> events = eventsOfATraining();

        Patience.await("the collection of the training", 60, () -> {
            System.gc();
            return events.get() == null;
        });
    }

    private WeakReference<?> eventsOfATraining() {
        List<Progress> events = new ArrayList<>();
        Autonet.train(options(PENGUINS, "model"), events::add);
        return new WeakReference<>(events);
    }

    @Test
    void trainingsRunSideBySideButNotInOneFolder() {
        TrainOptions options = options(PENGUINS, "model");
        List<String> beside = new ArrayList<>();

        TrainResult result = Autonet.train(options, event -> {
            if (event.text().startsWith("training   ")) {
                assertFails("JOURNAL_IN_USE", () -> Autonet.train(options));
                beside.add(Autonet.train(options(PENGUINS, "other")).hash());
            }
        });

        assertThat(beside).containsExactly(result.hash());
    }

    @Test
    void failuresHaveTheCodesOfTheCommand() {
        TrainOptions options = options(PENGUINS, "model");

        assertFails("DATASET_NOT_FOUND", () -> Autonet.train(options(folder.resolve("absent.csv"), "model")));
        assertFails("DATA_MISSING", () -> Autonet.train(TrainOptions.withoutData()));
        assertFails("COLUMN_UNKNOWN", () -> Autonet.train(options.label("kind")));
        assertFails("FLAG_INVALID", () -> Autonet.train(options.rounds(0)));
        assertFails("FLAG_INVALID", () -> Autonet.train(options.aggregation("append")));
        assertFails("FLAG_INVALID", () -> Autonet.submit(options, event -> {}));
        assertFails("GATEWAY_INVALID", () -> RemoteNetwork.at("a:b"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void anEstimateWritesNothing() {
        TrainEstimate estimate = Autonet.estimate(options(PENGUINS, "model").budget("30"), event -> {});

        assertThat(estimate.cost()).isEqualByComparingTo("30");
        assertThat(estimate.networkTime()).isGreaterThan(estimate.localTime());
        assertThat(estimate.uploadBytes()).isPositive();
        assertThat(folder).isEmptyDirectory();
    }
}
