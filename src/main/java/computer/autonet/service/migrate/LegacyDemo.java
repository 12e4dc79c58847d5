package computer.autonet.service.migrate;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the keys and the genesis of an earlier release's demo, which stored neither: both follow from its flags. */
final class LegacyDemo {
    private static final Pattern FLAGS = Pattern.compile(
            "rounds=\\d+ solvers=(\\d\\d?) coordinators=(\\d\\d?) .* adversaries=\\[(.*)] seed=(-?\\d+)");
    private static final String NAME_PREFIX = "demo-";
    private static final Map<String, Long> FUNDS_BY_ROLE =
            Map.of("proposer", 400L, "solver", 200L, "coordinator", 2_000L, "aggregator", 4_000L);
    private static final long OWNER_FUNDS = 1_000_000;
    private static final long TIME_DIVISOR = 10_080;

    private LegacyDemo() {}

    /** The genesis of the demo in this folder; empty if it holds no demo. */
    static Optional<LegacyGenesis> genesis(Path folder) throws IOException {
        Path marker = folder.resolve("demo");
        Matcher flags = FLAGS.matcher(
                Files.isRegularFile(marker) ? TextFile.read(marker).strip() : "");
        if (!flags.matches()) {
            return Optional.empty();
        }
        Map<String, Integer> honest =
                Map.of("solver", Integer.parseInt(flags.group(1)), "coordinator", Integer.parseInt(flags.group(2)));
        List<String> adversaries =
                List.of(flags.group(3).toLowerCase(Locale.ROOT).split(", ", -1));
        String seed = flags.group(4);
        Identity owner = key(seed, "owner").identity();
        SortedMap<Identity, Amount> funds = new TreeMap<>(Map.of(owner, Amount.ofTokens(OWNER_FUNDS)));
        FUNDS_BY_ROLE.forEach((role, tokens) -> {
            long count = honest.getOrDefault(role, 1)
                    + adversaries.stream()
                            .filter(name -> name.startsWith(role + ":"))
                            .count();
            for (long i = 1; i <= count; i++) {
                funds.put(key(seed, role + "-" + i).identity(), Amount.ofTokens(tokens));
            }
        });
        return Optional.of(LegacyGenesis.of(new Genesis(
                NAME_PREFIX + seed,
                KnownVersions.latest(),
                TIME_DIVISOR,
                funds,
                new TreeMap<>(),
                key(seed, "treasury").identity(),
                List.of(owner))));
    }

    /** The keys of a demo by name; none if the genesis is not a demo's. */
    static Map<String, SigningKey> keys(Genesis genesis) {
        String seed = genesis.name().replace(NAME_PREFIX, "");
        Map<String, SigningKey> keys = new TreeMap<>();
        if (key(seed, "treasury").identity().equals(genesis.treasury())) {
            List.of("owner", "treasury").forEach(name -> keys.put(name, key(seed, name)));
            for (String role : FUNDS_BY_ROLE.keySet()) {
                for (int i = 1;
                        genesis.endowed().contains(key(seed, role + "-" + i).identity());
                        i++) {
                    keys.put(role + "-" + i, key(seed, role + "-" + i));
                }
            }
        }
        return keys;
    }

    private static SigningKey key(String seed, String name) {
        return Ed25519Key.ofSeed(
                Hash.digest("autonet/demo/" + seed + "/" + name).toArray());
    }
}
