package computer.autonet.service.work;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import computer.autonet.base.Amount;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Configures one participant of a node or worker: its identity, role and stake per project.
 *
 * @param data for proposers and solvers
 */
public record ParticipantConfig(Role role, String identity, Stake stake, Optional<Data> data) {
    /**
     * Which part of which data set: the same division gives disjoint parts to solvers that agree on set, seed, shares and
     * split, and to proposers that agree on set, seed and shares.
     *
     * @param whole whether an IDX folder or built-in set is used in full, as other inputs always are
     * @param keepPrivate whether projects that would upload the examples are refused
     * @param reading how a table was saved, where that differs from the model's conventions
     */
    public record Data(
            String set,
            long seed,
            int share,
            int shares,
            String split,
            boolean whole,
            boolean keepPrivate,
            ReadOptions reading) {
        public Data(String set, long seed, int share, int shares, String split, boolean whole, boolean keepPrivate) {
            this(set, seed, share, shares, split, whole, keepPrivate, ReadOptions.DEFAULTS);
        }

        /** JOIN-02: a participant's own data leaves its machine only with consent. A built-in set is public anyway. */
        public static boolean needsConsent(String set) {
            return !DataSets.isBuiltIn(set);
        }

        boolean isIdx() {
            return PathNames.existing(set).isEmpty() || DataImporter.isIdx(Path.of(set));
        }

        /** Whether parts of the set are reserved for proposers and for testing. */
        boolean isDivided() {
            return !whole && isIdx();
        }

        Partition partition() {
            try {
                return Partition.of(DataSets.named(set), seed);
            } catch (DataException e) {
                throw refused(e);
            }
        }

        /** @throws UserError if the share cannot be had */
        public Examples examples() {
            requireShare();
            try {
                return partition().shares(shares, Split.parse(split)).get(share);
            } catch (DataException e) {
                throw refused(e);
            }
        }

        void requireShare() {
            if (share < 0 || share >= shares) {
                throw new UserError("DATA_INVALID", "share " + share + " of " + shares, "count shares from 0");
            }
        }

        HoldoutSource truth(int rounds) {
            requireShare();
            Partition partition = partition();
            try {
                partition.checkRounds(rounds);
                var unused = partition.truth(0, share, shares);
            } catch (DataException e) {
                throw refused(e);
            }
            return new PartitionedHoldout(partition, rounds, share, shares);
        }

        private static UserError refused(DataException e) {
            return new UserError(e);
        }
    }

    /**
     * The jobs that settings name.
     *
     * @throws UserError if one is incomplete
     */
    public static List<ParticipantConfig> all(Config config) {
        try {
            return config.getConfigList("autonet.work").stream()
                    .map(ParticipantConfig::of)
                    .toList();
        } catch (ConfigException e) {
            throw new UserError(
                    "CONFIG_INVALID", "autonet.work: " + e.getMessage(), "compare with deploy/local/a.conf", e);
        }
    }

    private static ParticipantConfig of(Config job) {
        requireKnown(job, List.of("role", "identity", "stake", "data"));
        Role role = role(job.getString("role"));
        Stake stake = job.hasPath("stake") ? stake(job.getString("stake")) : Stake.USUAL;
        Optional<Data> data = Optional.empty();
        if (job.hasPath("data")) {
            Config d = job.getConfig("data");
            requireKnown(d, List.of("set", "seed", "share", "shares", "split", "whole", "keep-private", "share-data"));
            if (role == Role.COORDINATOR || role == Role.AGGREGATOR) {
                LoggerFactory.getLogger(ParticipantConfig.class)
                        .warn(
                                "autonet.work: the data of the {} {} has no effect",
                                role.label(),
                                job.getString("identity"));
            }
            data = Optional.of(new Data(
                    d.getString("set"),
                    d.hasPath("seed") ? d.getLong("seed") : 1,
                    integer(d, "share", 0),
                    integer(d, "shares", 1),
                    d.hasPath("split") ? d.getString("split") : "iid",
                    isOn(d, "whole"),
                    isOn(d, "keep-private") || (Data.needsConsent(d.getString("set")) && !isOn(d, "share-data"))));
        }
        return of(role, job.getString("identity"), stake, data);
    }

    private static boolean isOn(Config block, String key) {
        return block.hasPath(key) && block.getBoolean(key);
    }

    private static void requireKnown(Config block, List<String> known) {
        for (String key : block.root().keySet()) {
            if (!known.contains(key)) {
                throw new UserError(
                        "CONFIG_INVALID",
                        "autonet.work has the unknown key '" + key + "'",
                        "use " + String.join(", ", known));
            }
        }
    }

    private static int integer(Config block, String key, int fallback) {
        if (!block.hasPath(key)) {
            return fallback;
        }
        if (block.getDouble(key) != block.getInt(key)) {
            throw new UserError(
                    "CONFIG_INVALID", "autonet.work has " + key + " = " + block.getString(key), "write a whole number");
        }
        return block.getInt(key);
    }

    public static ParticipantConfig of(Role role, String identity, Stake stake, Optional<Data> data) {
        if (data.isEmpty() && (role == Role.PROPOSER || role == Role.SOLVER)) {
            throw new UserError(
                    "DATA_MISSING", "the " + role.label() + " " + identity + " has no data", "name its set and seed");
        }
        return new ParticipantConfig(role, identity, stake, data);
    }

    public static Role role(String label) {
        try {
            return Role.valueOf(label.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "ROLE_UNKNOWN",
                    "unknown role '" + label + "'",
                    "write proposer, solver, coordinator or aggregator",
                    e);
        }
    }

    public static Stake stake(String atn) {
        try {
            return Stake.fixed(Amount.parseTokens(atn));
        } catch (IllegalArgumentException e) {
            throw new UserError("STAKE_INVALID", "a stake of '" + atn + "'", "write ATN such as 100 or 0.5", e);
        }
    }

    /**
     * Reads its data, so that an error in them is reported before anything starts.
     *
     * @throws UserError if they cannot be had
     */
    public void requireReadable() {
        if (data.isEmpty() || !data.get().isIdx()) {
            // Tables and image folders are read with the preprocessing of each project.
            return;
        }
        if (data.get().whole()) {
            var unused = DataSets.named(data.get().set());
        } else if (role == Role.SOLVER) {
            var unused = requiredData().examples();
        } else if (role == Role.PROPOSER) {
            var unused = requiredData().partition();
        }
    }

    Data requiredData() {
        return data.orElseThrow(() -> new UserError(
                "DATA_MISSING",
                "the " + role.label() + " " + identity + " has no data, and the project supplies none",
                "name yours with --data"));
    }
}
