package computer.autonet.port.training;

import computer.autonet.port.environment.Environment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The shape of a model's examples after preprocessing (SEAM-02). Column and class names are in the preprocessing config. */
public record ExampleSchema(Input input, Target target) {
    public static final int MAX_NUMERIC = 16_384;
    public static final int MAX_CATEGORICAL = 1_024;
    public static final int MAX_CATEGORIES = 65_536;
    public static final int MAX_IMAGE_SIDE = 512;
    public static final int MAX_TOKENS = 8_192;
    public static final int MAX_VOCABULARY = 1 << 20;
    public static final int MAX_CLASSES = 65_536;
    public static final int MAX_TAGS = 1_024;

    public ExampleSchema {
        if (target instanceof NextToken && !(input instanceof Tokens tokens && tokens.maxLength() > 1)) {
            throw TrainingException.recipeInvalid(input + " have no next token", "use texts of at least two tokens");
        }
        if (target instanceof Reward && !(input instanceof Tokens)) {
            throw TrainingException.recipeInvalid(input + " are no prompts", "use texts");
        }
    }

    /** What a model reads. */
    public sealed interface Input {
        /** The most bytes that one encoded input has. */
        int maxBytes();

        /** The numbers and categories that it has, alone or beside a text. */
        default Optional<Features> featurePart() {
            return Optional.empty();
        }

        /** The text that it has, alone or beside other columns. */
        default Optional<Tokens> textPart() {
            return Optional.empty();
        }
    }

    /**
     * A table row.
     *
     * @param numeric how many finite, already scaled numbers it has
     * @param categories for each categorical column, how many codes it has, including any for missing or unknown values
     */
    public record Features(int numeric, List<Integer> categories) implements Input {
        public Features {
            categories = List.copyOf(categories);
            requireRange("numeric features", numeric, categories.isEmpty() ? 1 : 0, MAX_NUMERIC);
            requireRange("categorical features", categories.size(), 0, MAX_CATEGORICAL);
            categories.forEach(count -> requireRange("categories", count, 1, MAX_CATEGORIES));
        }

        @Override
        public int maxBytes() {
            return Float.BYTES * numeric + Short.BYTES * categories.size();
        }

        @Override
        public Optional<Features> featurePart() {
            return Optional.of(this);
        }

        @Override
        public String toString() {
            return numeric + " numeric and " + categories.size() + " categorical features";
        }
    }

    /** An image of unsigned bytes in the order channel, row, column. */
    public record Pixels(int channels, int height, int width) implements Input {
        public Pixels {
            requireRange("channels", channels, 1, 3);
            requireRange("pixels of height", height, 1, MAX_IMAGE_SIDE);
            requireRange("pixels of width", width, 1, MAX_IMAGE_SIDE);
        }

        @Override
        public int maxBytes() {
            return channels * height * width;
        }

        @Override
        public String toString() {
            return (channels == 1 ? "grey" : "colour") + " images of " + height + "x" + width;
        }
    }

    /** 1 to {@code maxLength} token ids, with special tokens and without padding. */
    public record Tokens(int vocabulary, int maxLength) implements Input {
        public Tokens {
            requireRange("vocabulary entries", vocabulary, 1, MAX_VOCABULARY);
            requireRange("tokens", maxLength, 1, MAX_TOKENS);
        }

        @Override
        public int maxBytes() {
            return Short.BYTES + Integer.BYTES * maxLength;
        }

        @Override
        public Optional<Tokens> textPart() {
            return Optional.of(this);
        }

        @Override
        public String toString() {
            return "texts of up to " + maxLength + " tokens";
        }
    }

    /** A table row with a text. Every encoding has the features first, so its codes are the categories and then the token ids. */
    public record TextAndFeatures(Tokens text, Features features) implements Input {
        @Override
        public int maxBytes() {
            return features.maxBytes() + text.maxBytes();
        }

        @Override
        public Optional<Features> featurePart() {
            return Optional.of(features);
        }

        @Override
        public Optional<Tokens> textPart() {
            return Optional.of(text);
        }

        public int minCodes() {
            return features.categories().size() + 1;
        }

        public int maxCodes() {
            return features.categories().size() + text.maxLength();
        }

        /** The exclusive upper bound of the code at this position. */
        public int codeBound(int position) {
            return position < features.categories().size()
                    ? features.categories().get(position)
                    : text.vocabulary();
        }

        @Override
        public String toString() {
            return text + " with " + features;
        }
    }

    /** What a model learns to predict. */
    public sealed interface Target {
        /** The number of classes or tags; 0 for any other target. */
        default int probabilities() {
            if (this instanceof Tags tags) {
                return tags.count();
            }
            return this instanceof Classes classes ? classes.count() : 0;
        }
    }

    /**
     * Each token's successor. An example's label says how many predictions at its start, such as those of a prompt, are not scored.
     *
     * @param paired whether an example is instead a preferred sequence and then a rejected one (LLAMA-20). Its label is the number of
     *     tokens by which the first exceeds half of both, rounded down.
     */
    public record NextToken(boolean paired) implements Target {
        public NextToken() {
            this(false);
        }

        @Override
        public String toString() {
            return paired ? "the preferred reply" : "the next token";
        }
    }

    /** An answer that an environment rewards. An example is a task: it has a level, from 1 to {@code levels}, and a truth. */
    public record Reward(int levels) implements Target {
        public Reward {
            requireRange("levels", levels, 1, Environment.MAX_LEVELS);
        }

        @Override
        public String toString() {
            return "a rewarded answer";
        }
    }

    /** One of {@code count} classes, numbered from 0. */
    public record Classes(int count) implements Target {
        public Classes {
            requireRange("classes", count, 2, MAX_CLASSES);
        }

        @Override
        public String toString() {
            return count + " classes";
        }
    }

    /** Any subset of {@code count} tags, numbered from 0. A prediction has an independent probability for each. */
    public record Tags(int count) implements Target {
        public Tags {
            requireRange("tags", count, 2, MAX_TAGS);
        }

        /** The size of an example's tags, at one bit each. */
        public int bytes() {
            return Integer.BYTES * ((count + Integer.SIZE - 1) / Integer.SIZE);
        }

        @Override
        public String toString() {
            return count + " tags";
        }
    }

    /** No target: a self-supervised encoder learns embeddings of its inputs. Examples hold 0. */
    public record Unlabelled() implements Target {
        @Override
        public String toString() {
            return "embeddings";
        }
    }

    /**
     * A number. Examples hold {@code (value - mean) / scale}; predictions and the RMSE are in the original unit. Under a log link,
     * {@code mean} is 0 and {@code scale} is the average label.
     */
    public record Regression(double mean, double scale, Distribution distribution) implements Target {
        public Regression(double mean, double scale) {
            this(mean, scale, Distribution.NORMAL);
        }

        public Regression {
            if (!Double.isFinite(mean)
                    || !Double.isFinite(scale)
                    || scale <= 0
                    || (distribution.hasLogLink() && mean != 0)) {
                throw TrainingException.recipeInvalid(
                        "the target has mean " + mean + " and scale " + scale,
                        "use finite targets that are not all equal");
            }
        }

        /** The prediction for a model's output, in the original unit. */
        public double value(double output) {
            return distribution.inverseLink(output) * scale + mean;
        }

        @Override
        public String toString() {
            return switch (distribution) {
                case NORMAL -> "a number";
                case POISSON -> "a count";
                case TWEEDIE, GAMMA -> "an amount";
            };
        }
    }

    private static void requireRange(String what, int value, int min, int max) {
        if (value < min || value > max) {
            throw TrainingException.recipeInvalid(
                    value + " " + what + " are out of range", "use " + min + " to " + max);
        }
    }

    /** Whether the model is a self-supervised encoder. */
    public boolean learnsEmbeddings() {
        return target instanceof Unlabelled;
    }

    /** Whether the examples are tasks, whose answers an environment scores. */
    public boolean hasRewards() {
        return target instanceof Reward;
    }

    /** Whether each example is a pair of a preferred and a rejected text. */
    public boolean hasPreferences() {
        return target instanceof NextToken next && next.paired();
    }

    /** Whether each example has a class, a number or tags. */
    public boolean hasLabels() {
        return target instanceof Classes || target instanceof Regression || hasTags();
    }

    public boolean hasTags() {
        return target instanceof Tags;
    }

    /** Whether the target is a count or an amount. */
    public boolean hasLogLink() {
        return target instanceof Regression number && number.distribution().hasLogLink();
    }

    /** The metric reported for this target. */
    public Metric metric() {
        if (target instanceof Classes || hasPreferences()) {
            return Metric.ACCURACY;
        }
        if (hasTags()) {
            return Metric.F1;
        }
        if (hasRewards()) {
            return Metric.REWARD;
        }
        if (learnsEmbeddings()) {
            return Metric.PREDICTION;
        }
        return target instanceof Regression ? Metric.RMSE : Metric.LOSS;
    }

    private static void write(Input input, ByteBuffer out) {
        if (input instanceof Features features) {
            out.put((byte) 'F').putInt(features.numeric()).putShort((short)
                    features.categories().size());
            features.categories().forEach(out::putInt);
        } else if (input instanceof Pixels pixels) {
            out.put((byte) 'P')
                    .putInt(pixels.channels())
                    .putInt(pixels.height())
                    .putInt(pixels.width());
        } else if (input instanceof Tokens tokens) {
            out.put((byte) 'T').putInt(tokens.vocabulary()).putInt(tokens.maxLength());
        } else if (input instanceof TextAndFeatures both) {
            write(both.text(), out.put((byte) 'B'));
            write(both.features(), out);
        }
    }

    byte[] toBytes() {
        int columns = input.featurePart().map(row -> row.categories().size()).orElse(0);
        ByteBuffer out = ByteBuffer.allocate(48 + Integer.BYTES * columns);
        write(input, out);
        if (target instanceof Classes classes) {
            out.put((byte) 'C').putInt(classes.count());
        } else if (target instanceof NextToken) {
            out.put((byte) (hasPreferences() ? 'D' : 'N'));
        } else if (target instanceof Reward reward) {
            out.put((byte) 'E').putInt(reward.levels());
        } else if (target instanceof Unlabelled) {
            out.put((byte) 'U');
        } else if (target instanceof Regression regression) {
            char kind = switch (regression.distribution()) {
                case NORMAL -> 'R';
                case POISSON -> 'P';
                case TWEEDIE -> 'W';
                case GAMMA -> 'G';
            };
            out.put((byte) kind).putDouble(regression.mean()).putDouble(regression.scale());
        } else if (target instanceof Tags tags) {
            out.put((byte) 'M').putInt(tags.count());
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static Input readPart(byte kind, ByteBuffer in) {
        return switch (kind) {
            case 'F' ->
                new Features(
                        in.getInt(),
                        IntStream.range(0, in.getChar())
                                .mapToObj(column -> in.getInt())
                                .toList());
            case 'P' -> new Pixels(in.getInt(), in.getInt(), in.getInt());
            case 'T' -> new Tokens(in.getInt(), in.getInt());
            default -> throw TrainingException.recipeInvalid("unknown kind of input", "upgrade Autonet");
        };
    }

    private static Input readInput(ByteBuffer in) {
        byte kind = in.get();
        if (kind != 'B') {
            return readPart(kind, in);
        }
        if (readPart(in.get(), in) instanceof Tokens text && readPart(in.get(), in) instanceof Features features) {
            return new TextAndFeatures(text, features);
        }
        throw TrainingException.recipeInvalid("unknown combination of inputs", "upgrade Autonet");
    }

    static ExampleSchema read(ByteBuffer in) {
        Input input = readInput(in);
        Target target = switch (in.get()) {
            case 'N' -> new NextToken();
            case 'D' -> new NextToken(true);
            case 'C' -> new Classes(in.getInt());
            case 'E' -> new Reward(in.getInt());
            case 'U' -> new Unlabelled();
            case 'R' -> new Regression(in.getDouble(), in.getDouble());
            case 'P' -> new Regression(in.getDouble(), in.getDouble(), Distribution.POISSON);
            case 'W' -> new Regression(in.getDouble(), in.getDouble(), Distribution.TWEEDIE);
            case 'G' -> new Regression(in.getDouble(), in.getDouble(), Distribution.GAMMA);
            case 'M' -> new Tags(in.getInt());
            default -> throw TrainingException.recipeInvalid("unknown kind of target", "upgrade Autonet");
        };
        return new ExampleSchema(input, target);
    }

    @Override
    public String toString() {
        return input + " -> " + target;
    }
}
