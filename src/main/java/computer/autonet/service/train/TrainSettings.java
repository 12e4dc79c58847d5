package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.selection.FamilyOption;
import computer.autonet.ml.selection.InputSizes;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The immutable options of a training. It knows which were given, because some may not be combined even at their defaults. */
public final class TrainSettings {
    public static final TrainSettings DEFAULTS = new TrainSettings(Map.of());

    /** The options that ask for a network. */
    public static final List<TrainOption<?>> NETWORK_ONLY = List.of(
            TrainOption.AS,
            TrainOption.BUDGET,
            TrainOption.BOUNTY,
            TrainOption.CIRCLE,
            TrainOption.MEMBER,
            TrainOption.CONFIDENTIAL,
            TrainOption.DETACH,
            TrainOption.RESUME,
            TrainOption.PHASE_SECONDS,
            TrainOption.WORKER_SPEED,
            TrainOption.COURT,
            TrainOption.CHALLENGE_WINDOW,
            TrainOption.WAIT_FOR_WORKERS);

    private final Map<TrainOption<?>, Object> values;

    private TrainSettings(Map<TrainOption<?>, Object> values) {
        this.values = values;
    }

    /** A changed copy. False and an empty list take the option back. */
    public <T> TrainSettings with(TrainOption<T> option, T value) {
        Map<TrainOption<?>, Object> changed = new LinkedHashMap<>(values);
        if (Objects.requireNonNull(value, option.flag()).equals(false) || value.equals(List.of())) {
            changed.remove(option);
        } else {
            changed.put(option, value);
        }
        return new TrainSettings(changed);
    }

    /** The same for a value whose type is known only now. An enum's value may be given by its name. */
    @SuppressWarnings("unchecked") // The type is checked here, and a list's elements by toString().
    public TrainSettings withAny(TrainOption<?> option, Object value) {
        Object typed = value;
        if (option.type().isEnum() && value instanceof String name) {
            typed = option.choices().get(name.toLowerCase(Locale.ROOT));
        } else if (value instanceof List<?> list) {
            typed = list.stream().map(Object::toString).toList();
        }
        if (typed == null || !option.type().isInstance(typed)) {
            throw new UserError(
                    "FLAG_INVALID",
                    option.flag() + " is '" + value + "'",
                    option.type().isEnum()
                            ? "give one of "
                                    + String.join(", ", option.choices().keySet())
                            : "give a value of the type " + option.type().getSimpleName());
        }
        return with((TrainOption<Object>) option, typed);
    }

    public TrainSettings without(TrainOption<?>... options) {
        Map<TrainOption<?>, Object> kept = new LinkedHashMap<>(values);
        Stream.of(options).forEach(kept::remove);
        return new TrainSettings(kept);
    }

    /** The given value. */
    @SuppressWarnings("unchecked") // with() stores only values of the option's type.
    public <T> Optional<T> find(TrainOption<T> option) {
        return Optional.ofNullable((T) values.get(option));
    }

    /** The given value or the default, one of which must exist. */
    public <T> T get(TrainOption<T> option) {
        return find(option).orElseGet(() -> Objects.requireNonNull(option.fallback(), option.flag()));
    }

    public boolean has(TrainOption<?> option) {
        return values.containsKey(option);
    }

    /** In the order in which they were given. */
    public List<TrainOption<?>> given() {
        return List.copyOf(values.keySet());
    }

    public boolean isRemote() {
        return has(TrainOption.GATEWAY) || networkOption().isPresent();
    }

    /** The first given option that asks for a network. */
    public Optional<TrainOption<?>> networkOption() {
        return NETWORK_ONLY.stream()
                .filter(option -> has(option)
                        && !(option.equals(TrainOption.RESUME)
                                && resumedFolder().isPresent()))
                .findFirst();
    }

    /** Empty unless {@code --resume} names the folder of a local run. */
    public Optional<Path> resumedFolder() {
        return find(TrainOption.RESUME).filter(TrainSettings::namesFolder).map(Path::of);
    }

    /** Whether a value of {@code --resume} is a path, and not a project's id. */
    public static boolean namesFolder(String resumed) {
        return resumed.contains("/") || resumed.contains(File.separator) || new File(resumed).isDirectory();
    }

    /** Whether the models are encrypted to the members too. */
    public boolean isConfidential() {
        return has(TrainOption.MEMBER) && !has(TrainOption.PUBLISH_MODEL);
    }

    public boolean isSearch() {
        return get(TrainOption.SEARCH) > 1;
    }

    public boolean hasRewards() {
        return has(TrainOption.ENVIRONMENT) || has(TrainOption.REWARD);
    }

    /** What the model learns from: the environment or the data. */
    public Optional<Path> source() {
        return find(TrainOption.ENVIRONMENT).or(() -> find(TrainOption.DATA));
    }

    public Optional<String> title() {
        return find(TrainOption.NAME).map(ProjectTitle::checked);
    }

    public Amount budget() {
        return Parse.amount(get(TrainOption.BUDGET));
    }

    public Optional<PhaseTimes> phases() {
        return find(TrainOption.PHASE_SECONDS).map(seconds -> PhaseTimes.each(TimeUnit.SECONDS.toMillis(seconds)));
    }

    public ModelDesigner.Choice choice() {
        return new ModelDesigner.Choice(
                find(TrainOption.MODEL),
                get(TrainOption.LORA),
                find(TrainOption.FROM),
                get(TrainOption.SEED),
                get(TrainOption.TRAIN),
                get(TrainOption.LORA_TARGETS));
    }

    /** A value that turns an option off, as in {@code --lora 0}, suits every family. */
    public Set<FamilyOption> familyOptions() {
        return given().stream()
                .filter(option -> !Objects.equals(values.get(option), option.equals(TrainOption.SEARCH) ? 1 : 0))
                .flatMap(option -> FamilyOption.ofFlag(option.flag()).stream())
                .collect(Collectors.toSet());
    }

    public ReadOptions reading() {
        return InputSizes.checked(new ReadOptions(
                find(TrainOption.LABEL),
                find(TrainOption.TEXT),
                find(TrainOption.TASK),
                get(TrainOption.IGNORE),
                get(TrainOption.CATEGORICAL),
                find(TrainOption.DECIMAL),
                find(TrainOption.IMAGE_SIZE),
                find(TrainOption.MAX_TOKENS),
                FileOptions.of(find(TrainOption.ENCODING), find(TrainOption.SHEET)),
                get(TrainOption.NUMERIC),
                find(TrainOption.DATE_ORDER),
                has(TrainOption.BETA)));
    }

    public SplitOptions splitting() {
        return new SplitOptions(
                find(TrainOption.VALIDATION),
                find(TrainOption.SPLIT_BY),
                find(TrainOption.SPLIT_TIME),
                find(TrainOption.WEIGHT));
    }
}
