package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataDigest;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.BaseModelName;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.run.TrainWorkflow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a record that says what a training read, and how (PROV-01).
 *
 * @param readerVersion the {@link ReaderRevision}, from 1
 * @param treesAllowed false under rules on which {@code --model auto} could not choose trees
 * @param localSplit whether a large table got the larger sets of a training on one machine (LEARN-17)
 * @param shards the SHA-256 of each encoded shard; {@code validation} is that of the validation set
 */
public record RecordedData(
        List<Input> inputs,
        int readerVersion,
        SortedMap<String, JsonNode> options,
        boolean treesAllowed,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean localSplit,

        List<String> shards,
        String validation) {
    private static final List<ReaderRevision> READERS = List.of(ReaderRevision.values());

    /** The options that decide a job, besides the {@link RecordedOptions}, which leave out a local model. */
    private static final List<TrainOption<?>> SCHEDULE = List.of(
            TrainOption.MODEL,
            TrainOption.SEED,
            TrainOption.STEPS,
            TrainOption.BATCH,
            TrainOption.SOLVERS,
            TrainOption.COORDINATORS,
            TrainOption.ROUNDS,
            TrainOption.LEARNING_RATE,
            TrainOption.SAMPLES,
            TrainOption.SEARCH,
            TrainOption.NO_FORCED_ERRORS,
            TrainOption.AGGREGATION,
            TrainOption.PROPOSERS);

    /** An in-toto resource descriptor whose name is an {@link InputRole}. Only a base model on the Hub has a URI. */
    record Input(
            String name,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String uri,

            Map<String, String> digest) {
        static Input of(InputRole role, Map<String, String> digest) {
            return new Input(role.label(), "", digest);
        }

        /** Other digests than those of {@code found} are ignored, as in-toto requires. */
        boolean matches(Input found) {
            return uri.equals(found.uri) && digest.entrySet().containsAll(found.digest.entrySet());
        }
    }

    /** Hashes the files that the workflow has just read. */
    public static RecordedData of(
            TrainWorkflow workflow, Path source, JobPlanner planner, JobPlanner.Scaling scaling, TrainingInputs read) {
        TrainSettings settings = planner.settings();
        DataImporter importer = workflow.importer();
        List<Input> inputs = new ArrayList<>();
        inputs.add(Input.of(
                settings.has(TrainOption.ENVIRONMENT) ? InputRole.ENVIRONMENT : InputRole.DATA,
                importer.digest(source)));
        importer.splitting()
                .validation()
                .ifPresent(path -> inputs.add(Input.of(InputRole.VALIDATION, importer.digest(path))));
        inputs.addAll(heldOut(workflow));
        settings.find(TrainOption.REWARD)
                .filter(name -> !RecordedOptions.isBuiltInReward(name))
                .ifPresent(name -> inputs.add(Input.of(InputRole.REWARD, DataDigest.of(Path.of(name)))));
        settings.find(TrainOption.FROM)
                .map(path -> Input.of(InputRole.FROM, DataDigest.sha256(ModelFolder.configHash(path))))
                .or(() -> base(
                        read.initial(),
                        BaseModelName.uri(settings, read.initial()).orElse("")))
                .ifPresent(inputs::add);
        return new RecordedData(
                inputs,
                READERS.indexOf(importer.options().revision()) + 1,
                RecordedOptions.write(settings),
                scaling == JobPlanner.Scaling.ON,
                planner.hasLocalSplit(),
                read.data().shardIds().stream().map(BlobId::toString).toList(),
                read.data().validation().id().toString());
    }

    private static List<Input> heldOut(TrainWorkflow workflow) {
        return Stream.of(
                        workflow.locations()
                                .test()
                                .map(path -> Input.of(
                                        InputRole.TEST, workflow.importer().digest(path))),
                        workflow.locations()
                                .probe()
                                .map(path -> Input.of(
                                        InputRole.PROBE, workflow.importer().digest(path))))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The digest of a model's folder {@code base}; empty if it has no frozen weights. */
    static Optional<Input> base(SavedModel model, String uri) {
        Map<String, Hash> files = new HashMap<>();
        GrpoFamily.withoutEnvironment(model)
                .manifest()
                .frozen()
                .forEach((name, blob) -> files.put(name, blob.id().hash()));
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(new Input(InputRole.BASE.label(), uri, DataDigest.ofFiles(files)));
    }

    /** With the test and probe data of {@code train --resume}. Test questions stay, because training left them out. */
    public RecordedData resumedBy(TrainWorkflow workflow) {
        Stream<Input> kept = inputs.stream()
                .filter(input -> hasRewards()
                        || !List.of(InputRole.TEST.label(), InputRole.PROBE.label())
                                .contains(input.name()));
        return new RecordedData(
                Stream.concat(kept, heldOut(workflow).stream()).toList(),
                readerVersion,
                options,
                treesAllowed,
                localSplit,
                shards,
                validation);
    }

    /**
     * Identifies a command by its files and its given options. Unlike a job's fingerprint, it does not depend on how a release reads
     * them, or on its defaults (LEARN-18).
     */
    public Hash commandFingerprint(TrainSettings given) {
        var command = new StringBuilder("autonet/train-command/1 " + RecordedOptions.write(given));
        SCHEDULE.stream()
                .filter(given::has)
                .forEach(option ->
                        command.append(' ').append(option.flag()).append('=').append(given.get(option)));
        for (InputRole role : localInputs()) {
            if (role != InputRole.BASE && role != InputRole.PROBE && (role != InputRole.TEST || hasRewards())) {
                command.append(' ')
                        .append(role.label())
                        .append(new TreeMap<>(input(role).orElseThrow().digest()));
            }
        }
        return Hash.digest(command.toString());
    }

    ReaderRevision reader() {
        return READERS.get(readerVersion - 1);
    }

    boolean hasRewards() {
        return input(InputRole.ENVIRONMENT).isPresent()
                || input(InputRole.REWARD).isPresent()
                || options.containsKey(InputRole.REWARD.label());
    }

    Optional<Input> input(InputRole role) {
        return inputs.stream()
                .filter(input -> input.name().equals(role.label()))
                .findFirst();
    }

    /** The inputs that were files of the trainer's machine. */
    List<InputRole> localInputs() {
        return Stream.of(InputRole.values())
                .filter(role ->
                        input(role).filter(input -> input.uri().isEmpty()).isPresent())
                .toList();
    }

    /** The flags that {@code verify} takes for this model, each after a space and with a placeholder. */
    String verifyFlags() {
        return localInputs().stream()
                .map(role -> " " + role.flag() + " " + (role == InputRole.FROM ? "MODEL" : role.name()))
                .collect(Collectors.joining());
    }

    void validate() {
        RecordJson.require(readerVersion >= 1 && readerVersion <= READERS.size(), "reader version");
        List<InputRole> local = localInputs();
        long remote = input(InputRole.BASE).filter(base -> !base.uri().isEmpty()).stream()
                .count();
        RecordJson.require(
                local.size() + remote == inputs.size()
                        && local.contains(InputRole.DATA) != local.contains(InputRole.ENVIRONMENT)
                        && (input(InputRole.BASE).isEmpty()
                                || input(InputRole.FROM).isEmpty()),
                "input");
    }
}
