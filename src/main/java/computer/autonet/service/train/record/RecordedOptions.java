package computer.autonet.service.train.record;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.tasks.EnvironmentFile;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.service.train.BaseModelName;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The options of {@code train} that decide the examples and the base model. None of them is a path (PROV-05). */
public final class RecordedOptions {
    private record Field<T>(TrainOption<T> option, Function<JsonNode, T> parser) {
        TrainSettings addTo(TrainSettings settings, JsonNode value) {
            return settings.with(option, parser.apply(value));
        }
    }

    private static final List<Field<?>> COMMON = List.of(
            field(TrainOption.LABEL, String.class),
            field(TrainOption.TEXT, String.class),
            field(TrainOption.TASK, LearningTask.class),
            list(TrainOption.IGNORE),
            list(TrainOption.CATEGORICAL),
            list(TrainOption.NUMERIC),
            field(TrainOption.DATE_ORDER, DateOrder.class),
            field(TrainOption.DECIMAL, DecimalMark.class),
            field(TrainOption.ENCODING, String.class),
            field(TrainOption.SHEET, String.class),
            field(TrainOption.IMAGE_SIZE, Integer.class),
            field(TrainOption.MAX_TOKENS, Integer.class),
            field(TrainOption.SPLIT, SplitChoice.class),
            field(TrainOption.SPLIT_BY, String.class),
            field(TrainOption.SPLIT_TIME, String.class),
            field(TrainOption.REFIT, Boolean.class),
            field(TrainOption.WEIGHT, String.class),
            field(TrainOption.CLASS_WEIGHT, ClassWeighting.class),
            field(TrainOption.EPOCHS, Integer.class),
            field(TrainOption.BETA, Double.class),
            field(TrainOption.MODEL, String.class),
            field(TrainOption.LORA, Integer.class),
            list(TrainOption.LORA_TARGETS),
            list(TrainOption.TRAIN),
            field(TrainOption.REWARD, String.class),
            field(TrainOption.CURRICULUM, Boolean.class),
            field(TrainOption.ANSWER_TOKENS, Integer.class),
            field(TrainOption.TASKS, Integer.class));

    /** With rewards these are recorded even at their defaults, which may change. */
    private static final List<Field<?>> SAMPLING = List.of(
            field(TrainOption.GROUP_SIZE, Integer.class), field(TrainOption.GAS, Integer.class),
            field(TrainOption.KL, Double.class), field(TrainOption.EXPLORATION, Double.class));

    private RecordedOptions() {}

    private static <T> Field<T> field(TrainOption<T> option, Class<T> type) {
        return new Field<>(option, json -> RecordJson.read(json, type, "option " + key(option)));
    }

    private static Field<List<String>> list(TrainOption<List<String>> option) {
        return new Field<>(option, json -> List.of(RecordJson.read(json, String[].class, "option " + key(option))));
    }

    public static String key(TrainOption<?> option) {
        return option.flag().substring("--".length());
    }

    static boolean isBuiltInReward(String name) {
        return name.equals(EnvironmentFile.EXACT) || name.equals(EnvironmentFile.NUMBER);
    }

    /** Leaves out a {@code --model} or {@code --reward} that names a file or folder. */
    static SortedMap<String, JsonNode> write(TrainSettings settings) {
        SortedMap<String, JsonNode> options = new TreeMap<>();
        Stream.concat(
                        COMMON.stream().filter(field -> settings.has(field.option())),
                        SAMPLING.stream().filter(field -> settings.hasRewards()))
                .forEach(field -> options.put(key(field.option()), RecordJson.write(settings.get(field.option()))));
        if (BaseModelName.isLocal(settings)) {
            options.remove(key(TrainOption.MODEL));
        }
        options.computeIfPresent(key(TrainOption.REWARD), (key, name) -> isBuiltInReward(name.asText()) ? name : null);
        return options;
    }

    /** Refuses an unknown option, because ignoring it would read other examples. */
    static TrainSettings read(Map<String, JsonNode> options) {
        TrainSettings settings = TrainSettings.DEFAULTS;
        for (var option : options.entrySet()) {
            settings = Stream.concat(COMMON.stream(), SAMPLING.stream())
                    .filter(field -> key(field.option()).equals(option.getKey()))
                    .findFirst()
                    .orElseThrow(() -> RecordJson.invalid("option " + Safetensors.quote(option.getKey())))
                    .addTo(settings, option.getValue());
        }
        RecordJson.require(
                settings.find(TrainOption.REWARD)
                        .map(RecordedOptions::isBuiltInReward)
                        .orElse(true),
                "option reward");
        RecordJson.require(
                settings.find(TrainOption.MODEL).map(BaseModelName::isName).orElse(true), "option model");
        return settings;
    }
}
