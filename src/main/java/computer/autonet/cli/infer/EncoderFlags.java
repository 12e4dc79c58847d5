package computer.autonet.cli.infer;

import computer.autonet.service.batch.EncoderSettings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Topic;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for pretrained encoders that {@code predict} and {@code infer} share. */
@Topic("Encoders")
public final class EncoderFlags {
    public static final List<String> NAMES = List.of(
            "--query",
            "--no-query",
            "--truncate",
            "--prefix",
            "--dimensions",
            "--normalize",
            "--no-normalize",
            "--split",
            "--split-tokens");

    @Option(
            names = "--query",
            paramLabel = "COLUMN",
            description = "The first text of each pair. Default for a reranker: the column query.")
    @Nullable
    String query;

    @Option(names = "--no-query", description = "Score each text alone, with a model that is no reranker.")
    boolean alone;

    @Option(
            names = "--truncate",
            description = "Accept that only the start of a long text is read. Its row then gets no warning.")
    boolean truncate;

    @Option(
            names = "--split",
            description =
                    "Split long cells into passages that the model reads whole, as documents are. Each gets a row.")
    boolean split;

    @Option(
            names = "--split-tokens",
            paramLabel = "N",
            description = "Split into passages of at most N tokens. Default: as many as the model reads.")
    @Nullable
    Integer splitTokens;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Put this before each text to embed, such as 'query: '. Default: the model's default prompt.")
    @Nullable
    String prefix;

    @Option(
            names = "--dimensions",
            paramLabel = "N",
            description = "Keep the first N numbers of each vector. Default: the model's truncate_dim, or all.")
    @Nullable
    Integer dimensions;

    @Option(
            names = "--normalize",
            description = "Scale each vector to length 1. Default, unless the model uses dot products.")
    boolean unitLengths;

    @Option(names = "--no-normalize", description = "Keep the length of each vector, instead of scaling it to 1.")
    boolean keepLengths;

    public EncoderSettings settings() {
        if (unitLengths && keepLengths) {
            throw new UserError(
                    "OPTIONS_INVALID", "--normalize and --no-normalize exclude each other", "leave out one");
        }
        return new EncoderSettings(
                Optional.ofNullable(query),
                Optional.ofNullable(prefix),
                dimensions == null ? OptionalInt.empty() : OptionalInt.of(dimensions),
                unitLengths || keepLengths ? Optional.of(unitLengths) : Optional.empty(),
                truncate,
                alone,
                new EncoderSettings.Split(
                        split, splitTokens == null ? OptionalInt.empty() : OptionalInt.of(splitTokens)));
    }

    public boolean anyGiven() {
        return !settings().equals(EncoderSettings.DEFAULTS);
    }
}
