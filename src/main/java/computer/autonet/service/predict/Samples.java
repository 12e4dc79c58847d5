package computer.autonet.service.predict;

import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.terminal.CliException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Inputs for a built-in network (row-major values from 0 to 1) with optional labels, from a
 * file or an image set by index ({@code digits:0,5,10-12}).
 */
public record Samples(List<float[]> values, List<Integer> labels) {
    /** As many as a gateway takes in one request (GATE-11); more are for several commands. */
    static final int MAX = InputBatch.MAX_INPUTS;

    private static final Pattern BUILT_IN = Pattern.compile("(.+):([0-9,-]+)");

    private static final Pattern RANGE = Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?");
    private static final String REMEDY = "give a JSON array of arrays, CSV, or SET:INDEX such as digits:0,5,10-12";

    public Samples {
        values = List.copyOf(values);
        labels = List.copyOf(labels);
    }

    /** Reports a mistyped path before any connection is made. */
    public static void requireExists(String input, ImageSets images) {
        Matcher indexed = BUILT_IN.matcher(input);
        if (!input.equals("-")
                && PathNames.existing(input).isEmpty()
                && images.test(indexed.matches() ? indexed.group(1) : input).isEmpty()) {
            throw CliException.users("INPUT_MISSING", "there is no file or folder " + input, "check the path");
        }
    }

    public static Samples read(String input, ImageSets images, ModelSpec model) {
        return read(input, ModelFiles.InputFile::of, images, model, note -> {});
    }

    /** @param file called only for a path, which {@code digits:0} cannot be on Windows */
    public static Samples read(
            String input,
            Function<Path, ModelFiles.InputFile> file,
            ImageSets images,
            ModelSpec model,
            Consumer<String> notes) {
        Matcher indexed = BUILT_IN.matcher(input);
        Optional<GreyImages> set = indexed.matches() ? images.test(indexed.group(1)) : Optional.empty();
        Samples samples = set.map(found -> builtIn(input, found, indexed.group(2)))
                .orElseGet(() -> fromFile(file.apply(Path.of(input)), model, notes));
        if (samples.values.isEmpty()) {
            throw CliException.users("INPUT_INVALID", input + " has no rows of numbers", REMEDY);
        }
        for (int i = 0; i < samples.values.size(); i++) {
            requireFit(i, samples.values.get(i), model.pixels());
        }
        return samples;
    }

    private static Samples fromFile(ModelFiles.InputFile file, ModelSpec model, Consumer<String> notes) {
        List<float[]> rows = new ArrayList<>();
        try {
            ModelFiles.installed().readPixels(file, model, notes, row -> {
                // Stops at the first row beyond a limit, without reading the rest.
                requireFit(rows.size(), row, model.pixels());
                rows.add(row);
            });
        } catch (DataFileException e) {
            throw Predictor.inputError(e);
        }
        return new Samples(rows, List.of());
    }

    private static Samples builtIn(String input, GreyImages set, String chosen) {
        List<float[]> values = new ArrayList<>();
        List<Integer> labels = new ArrayList<>();
        for (String part : chosen.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                throw CliException.users("INPUT_INVALID", "'" + part + "' is not an index", REMEDY);
            }
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (last < first || last >= set.count() || last - first >= MAX) {
                throw CliException.users(
                        "INPUT_INVALID",
                        input + " has no images " + part,
                        "choose at most " + MAX + " from 0 to " + (set.count() - 1));
            }
            for (int index = first; index <= last; index++) {
                float[] image = new float[set.rows() * set.cols()];
                set.copyImage(index, image, 0);
                values.add(image);
                labels.add(set.label(index));
            }
        }
        return new Samples(values, labels);
    }

    private static void requireFit(int i, float[] row, int pixels) {
        if (i >= MAX) {
            throw CliException.users("INPUT_INVALID", "there are more than " + MAX + " inputs", "give 1 to " + MAX);
        }
        if (row.length != pixels) {
            throw CliException.users(
                    "INPUT_INVALID",
                    "input " + i + " has " + row.length + " values",
                    "the model reads " + pixels + ", row by row");
        }
        for (float value : row) {
            if (!(value >= 0 && value <= 1)) {
                throw CliException.users(
                        "INPUT_INVALID", "input " + i + " holds " + value, "scale values from 0 (background) to 1");
            }
        }
    }
}
