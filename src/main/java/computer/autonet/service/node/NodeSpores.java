package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.survival.SporeFolder;
import computer.autonet.engine.survival.SporeKeeper;
import computer.autonet.engine.survival.SporeSource;
import computer.autonet.support.UserError;
import computer.autonet.v1.SporeNote;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** A node's automatic spores: their settings, metrics and lines in {@code /ready} (NODE-22). */
final class NodeSpores implements AutoCloseable {
    private static final String FOLDER = "autonet.spores.folder";
    private static final String EVERY = "autonet.spores.every";
    private static final String KEEP = "autonet.spores.keep";
    private static final String RESERVE = "autonet.spores.reserve";
    private static final String INCREMENTS_FROM = "autonet.spores.increments-from";

    private final Duration every;

    /** Empty without a folder. */
    private final Optional<SporeKeeper> keeper;

    NodeSpores(Config config, Hash network, Identity node, SporeSource source) {
        this.every = config.getDuration(EVERY);
        this.keeper = Optional.of(config.getString(FOLDER))
                .filter(path -> !path.isEmpty())
                .map(path -> new SporeFolder(
                        Path.of(path),
                        network,
                        node,
                        config.getInt(KEEP),
                        config.getBytes(RESERVE),
                        config.getBytes(INCREMENTS_FROM)))
                .map(folder -> new SporeKeeper(folder, source, every));
    }

    /** @throws UserError if a setting is out of range */
    static void check(Config config) {
        if (config.getInt(KEEP) < 1) {
            throw new UserError("CONFIG_INVALID", KEEP + " is " + config.getInt(KEEP), "keep at least 1");
        }
        if (config.getDuration(EVERY).toSeconds() < 1) {
            throw new UserError(
                    "CONFIG_INVALID",
                    EVERY + " is less than a second",
                    "write a time such as 6h; an empty " + FOLDER + " turns spores off");
        }
        var unused = config.getBytes(RESERVE);
        unused = config.getBytes(INCREMENTS_FROM);
    }

    void start(Metrics metrics) {
        metrics.gauge(
                "autonet.spore.age.seconds",
                "Age of this node's newest good spore; infinite if it has none",
                () -> keeper.map(spores -> spores.age()
                                .map(age -> (double) age.toSeconds())
                                .orElse(Double.POSITIVE_INFINITY))
                        .orElse(Double.NaN));
        metrics.gauge(
                "autonet.spore.interval.seconds",
                "Configured time between two spores",
                () -> keeper.isPresent() ? (double) every.toSeconds() : Double.NaN);
        metrics.gauge(
                "autonet.spore.confined.files",
                "Files that the newest spore leaves out because they are confined to other zones",
                () -> count(SporeNote::getConfinedFiles));
        metrics.gauge(
                "autonet.spore.absent.files",
                "Files that the newest spore lacks because the network could not deliver them",
                () -> count(SporeNote::getAbsentFiles));
        keeper.ifPresent(SporeKeeper::start);
    }

    private double count(ToIntFunction<SporeNote> files) {
        return keeper.flatMap(SporeKeeper::note)
                .map(note -> (double) files.applyAsInt(note))
                .orElse(Double.NaN);
    }

    /** For {@code /ready}, whose status does not depend on them. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        keeper.ifPresent(spores -> {
            lines.add(spores.age()
                    .map(age -> "spore age " + age.toSeconds() + " s")
                    .orElse("warning this node has no spore yet"));
            spores.note()
                    .filter(note -> note.getConfinedFiles() > 0)
                    .ifPresent(note ->
                            lines.add("spore leaves out files confined to other zones: " + note.getConfinedFiles()));
            spores.warnings().forEach(warning -> lines.add("warning " + warning));
        });
        return lines;
    }

    @Override
    public void close() {
        keeper.ifPresent(SporeKeeper::close);
    }
}
