package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.ParsedFlags;
import computer.autonet.client.Subscription;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.testkit.FaultyDevice;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A tiny LoRA project whose participants get different trainers. It has one solver by default, so coordinators check. */
final class DeviceProject implements AutoCloseable {
    final Trainer cpu = DispatchingTrainer.withThreads(1);

    private final Path folder;
    private final DataImporter importer;
    private final TrainingOrder order;

    private DeviceProject(Path folder, Path data, List<String> model, String... more) {
        Map<String, String> flags = new LinkedHashMap<>();
        Stream.of(
                        List.of("--rounds=1", "--solvers=1", "--batch=1", "--steps=4", "--max-tokens=16"),
                        model,
                        List.of(more))
                .flatMap(List::stream)
                .forEach(flag -> flags.put(flag.split("=", 2)[0], flag));
        TrainSettings settings = ParsedFlags.of(flags.values().toArray(String[]::new));
        var locations = new TrainWorkflow.Locations(folder, Optional.empty(), Optional.empty(), Optional.empty());
        this.folder = folder;
        importer = new DataImporter(settings.reading(), note -> {});
        order = new TrainWorkflow(TrainingListener.NONE, importer, cpu, locations)
                .prepare(data, new JobPlanner(settings), JobPlanner.Scaling.ON)
                .order();
    }

    static DeviceProject llama(Path folder, String... flags) throws IOException {
        return new DeviceProject(
                folder, corpus(folder), List.of("--model=" + TinyLlama.write(folder.resolve("llama"))), flags);
    }

    static DeviceProject bert(Path folder, String... flags) throws IOException {
        Path table = Files.writeString(
                folder.resolve("texts.csv"),
                IntStream.range(0, 60)
                        .mapToObj(row -> row % 2 == 0 ? "good day " + row + ",yes" : "bad luck " + row + ",no")
                        .collect(Collectors.joining("\n", "text,label\n", "\n")));
        Path model = ByteLevelBert.write(folder.resolve("bert"), 1);
        return new DeviceProject(
                folder, table, List.of("--model=" + model, "--lora=2", "--text=text", "--label=label"), flags);
    }

    static Path corpus(Path folder) throws IOException {
        return Files.writeString(
                folder.resolve("corpus.txt"),
                IntStream.range(0, 200).mapToObj(i -> i + " is a number. ").collect(Collectors.joining()));
    }

    /** Runs a new network, and returns the project's events up to the first entry with one of type {@code last}, or with a charge. */
    List<Object> runUntil(Class<?> last, Function<Role, Trainer> trainers) throws Exception {
        List<Object> events = new CopyOnWriteArrayList<>();
        var ended = new CompletableFuture<List<Object>>();
        try (var network = new EmbeddedNetwork(
                        Files.createTempDirectory(folder, "run"), order, trainers, WorkListener.NONE);
                Subscription watch = network.session()
                        .client()
                        .watch(network.start(TrainingListener.NONE).get(0), 0, entry -> {
                            events.addAll(entry.draft().events());
                            if (events.stream()
                                    .anyMatch(
                                            event -> last.isInstance(event) || event instanceof ProjectEvent.Charged)) {
                                ended.complete(List.copyOf(events));
                            }
                        })) {
            return ended.get(5, TimeUnit.MINUTES);
        } catch (TimeoutException e) {
            throw new AssertionError(
                    "stalled after "
                            + events.stream()
                                    .map(event -> event.getClass().getSimpleName())
                                    .toList(),
                    e);
        }
    }

    /** Each round's model and report, from a run in which nobody may be accused, charged or left out. */
    List<String> settle(Function<Role, Trainer> trainers) throws Exception {
        List<Object> events = runUntil(ProjectEvent.Completed.class, trainers);
        assertNobodyIsAccused(events);
        List<RoundSummary> rounds = only(ProjectEvent.AttemptEnded.class, events)
                .map(ProjectEvent.AttemptEnded::summary)
                .toList();
        assertThat(rounds)
                .isNotEmpty()
                .allMatch(round -> round.accepted().size() == order.first().solvers()
                        && round.unaveraged().isEmpty());
        return rounds.stream()
                .map(round -> round.model().orElseThrow() + " " + round.report().orElseThrow())
                .toList();
    }

    /** The same with the device in all participants of one role. */
    List<String> settle(Role role, FaultyDevice device) throws Exception {
        Trainer trainer = device.trainer(FaultyDevice.LAST_ONLY);
        return settle(each -> each == role ? trainer : cpu);
    }

    static void assertNobodyIsAccused(List<Object> events) {
        assertThat(only(ProjectEvent.Charged.class, events)).isEmpty();
        assertThat(only(ProjectEvent.CheckChanged.class, events))
                .allMatch(changed -> changed.check().accuser().isEmpty());
    }

    static <T> Stream<T> only(Class<T> type, List<Object> events) {
        return events.stream().filter(type::isInstance).map(type::cast);
    }

    @Override
    public void close() {
        importer.close();
    }
}
