package computer.autonet.engine.federation;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.protocol.federation.FederationTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Everything that the members of a federation agree on beforehand: the content of a study file.
 *
 * @param members in ascending order
 * @param colluders how many members may work with the nodes
 * @param waitsForAll whether every sum needs every member
 * @param patience how long a sum waits for further members once it has enough
 */
public record Study(
        StudySettings settings, List<Identity> members, int colluders, boolean waitsForAll, Duration patience) {
    /** The number of settings that protocol 1 hashes. Later protocols hash their number next. */
    private static final int FIRST_SETTINGS = 16;

    private static final String MAX_TOKENS = "max-tokens";

    /** FED-16: a vector has at most 32 MiB, and all that a member computes for one deal at most twice that. */
    private static final int MAX_LENGTH = 1 << 22;

    public Study {
        members = members.stream().sorted().toList();
    }

    public SecureSums.Quorum quorum() {
        int size = members.size();
        return new SecureSums.Quorum(size, waitsForAll ? size : FederationTerms.threshold(size, colluders), colluders);
    }

    /** The longest vector that a sum can have. */
    public int maxLength() {
        return Math.min(MAX_LENGTH, 2 * MAX_LENGTH / (members.size() - quorum().threshold() + 1));
    }

    /** Stands for the name on the network. */
    public Hash nameHash() {
        return Commitment.tagged("autonet/federation/name/1")
                .with(settings.name())
                .hash();
    }

    FederationTerms terms() {
        return new FederationTerms(
                members,
                quorum().threshold(),
                patience.toMillis(),
                List.copyOf(digests().values()));
    }

    /** The keys of the study file whose values differ from those behind other terms. */
    List<String> differences(FederationTerms other) {
        List<Map.Entry<String, Hash>> own = List.copyOf(digests().entrySet());
        List<String> keys = IntStream.range(
                        0, Math.min(own.size(), other.settings().size()))
                .filter(i -> !own.get(i).getValue().equals(other.settings().get(i)))
                .mapToObj(i -> own.get(i).getKey())
                .toList();
        if (!keys.isEmpty()) {
            return keys;
        }
        return List.of(Math.abs(own.size() - other.settings().size()) == 1 ? MAX_TOKENS : "the version of Autonet");
    }

    /** What to do if other terms have another protocol (FED-19). */
    Optional<String> protocolAdvice(FederationTerms other) {
        if (other.settings().size() <= FIRST_SETTINGS && settings.protocol() != StudyProtocol.V1) {
            return Optional.of("they use the older protocol 1, which protects less: have them upgrade Autonet,"
                    + " or give the study a new name if it has begun");
        }
        return differences(other).contains("protocol")
                ? Optional.of("they use a newer protocol: upgrade Autonet")
                : Optional.empty();
    }

    /** The order is part of the protocol. Each hash includes the name, so a random name keeps nodes from guessing values. */
    private Map<String, Hash> digests() {
        Map<String, List<?>> values = new LinkedHashMap<>();
        values.put("members", members);
        values.put("colluders", List.of(colluders));
        values.put("quorum", List.of(waitsForAll));
        values.put("wait", List.of(patience.toMillis()));
        values.put("label", settings.label().stream().toList());
        values.put("classes", settings.classes());
        values.put("text", settings.text().stream().toList());
        values.put("model", List.of(settings.model()));
        values.put("columns", settings.columns());
        values.put("ignore", settings.ignored());
        values.put("categorical", settings.categorical());
        values.put("lora", List.of(settings.loraRank()));
        values.put("rounds", settings.rounds().stream().toList());
        values.put("steps", settings.steps().stream().toList());
        // The decimal text of a double differs between Java versions.
        values.put(
                "epsilon",
                settings.epsilon().map(Double::doubleToLongBits).stream().toList());
        values.put("delta", List.of(Double.doubleToLongBits(settings.delta())));
        if (settings.protocol() != StudyProtocol.V1) {
            values.put("protocol", List.of(settings.protocol().number()));
            values.putAll(values(settings.options()));
        }
        Map<String, Hash> digests = new LinkedHashMap<>();
        values.forEach((key, items) -> digests.put(
                key,
                Commitment.tagged("autonet/federation/setting/1")
                        .with(settings.name())
                        .with(key)
                        .withAll(items.stream()
                                .map(item -> Hash.digest(item.toString()))
                                .toList())
                        .hash()));
        return digests;
    }

    private static Map<String, List<?>> values(StudyOptions options) {
        Map<String, List<?>> values = new LinkedHashMap<>();
        values.put("person", options.person().stream().toList());
        values.put("ranges", flatten(options.ranges(), Study::bits));
        values.put("categories", flatten(options.categories(), names -> names));
        values.put("identifiers", options.identifiers());
        values.put("training", List.of(options.training().name()));
        values.put("sample-range", options.sampleRange().map(Study::bits).orElse(List.of()));
        values.put("evaluate", options.evaluate().map(Hash::toHex).stream().toList());
        // Last, and only if it is set, so that other studies keep their terms.
        options.maxTokens().ifPresent(tokens -> values.put(MAX_TOKENS, List.of(tokens)));
        return values;
    }

    private static List<Long> bits(StudyOptions.Range range) {
        return List.of(Double.doubleToLongBits(range.low()), Double.doubleToLongBits(range.high()));
    }

    /** Each column's name, number of items, and items. */
    private static <T> List<Object> flatten(Map<String, T> byColumn, Function<T, List<?>> toItems) {
        List<Object> flat = new ArrayList<>();
        byColumn.forEach((column, value) -> {
            List<?> items = toItems.apply(value);
            flat.add(column);
            flat.add(items.size());
            flat.addAll(items);
        });
        return flat;
    }
}
