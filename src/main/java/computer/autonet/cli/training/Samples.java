package computer.autonet.cli.training;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import computer.autonet.cli.common.CliException;
import computer.autonet.cli.common.TextFile;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ImageSets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads model inputs (row-major values from 0 to 1) and optional labels from JSON (an array of arrays), CSV (one input
 * per line) or an image set by index ({@code digits:0,5,10-12}).
 */
public record Samples(List<float[]> values, List<Integer> labels) {
    /** As many as a gateway takes in one request (GATE-11); more are for several commands. */
    static final int MAX = 1_024;

    private static final Pattern BUILT_IN = Pattern.compile("(.+):([0-9,-]+)");
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?");
    private static final String REMEDY = "give a JSON array of arrays, CSV, or SET:INDEX such as digits:0,5,10-12";

    public Samples {
        values = List.copyOf(values);
        labels = List.copyOf(labels);
    }

    public static Samples read(String input, InputStream stdin, ImageSets images) {
        Matcher builtIn = BUILT_IN.matcher(input);
        if (builtIn.matches()) {
            Optional<GreyImages> set = images.test(builtIn.group(1));
            if (set.isPresent()) {
                return builtIn(input, set.get(), builtIn.group(2));
            }
        }
        try {
            String text = input.equals("-")
                    ? TextFile.decode(stdin.readAllBytes(), "standard input")
                    : TextFile.read(Path.of(input));
            return new Samples(text.stripLeading().startsWith("[") ? json(text) : csv(text), List.of());
        } catch (TextFile.NoTextException e) {
            throw CliException.users("INPUT_INVALID", e.found(), e.remedy());
        } catch (IOException e) {
            throw CliException.users("INPUT_MISSING", input + " cannot be read", REMEDY);
        }
    }

    private static Samples builtIn(String input, GreyImages set, String chosen) {
        List<float[]> values = new ArrayList<>();
        List<Integer> labels = new ArrayList<>();
        for (String part : chosen.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                throw CliException.users("INPUT_INVALID", "'" + part + "' is no index", REMEDY);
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

    /** Number by number, so that nothing else is read as one, and the error names the line. */
    private static List<float[]> json(String text) {
        List<float[]> rows = new ArrayList<>();
        try (JsonParser json = new JsonFactory().createParser(text)) {
            json.nextToken();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                require(json, json.currentToken() == JsonToken.START_ARRAY, "an array of numbers belongs");
                rows.add(numbers(json));
            }
            require(json, json.nextToken() == null, "the input has ended");
            return rows;
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw CliException.users(
                    "INPUT_INVALID", "line " + line + " is no JSON: " + e.getOriginalMessage(), REMEDY);
        } catch (IOException e) {
            throw new IllegalStateException("text is read without I/O", e);
        }
    }

    private static float[] numbers(JsonParser json) throws IOException {
        List<Float> row = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            JsonToken token = json.currentToken();
            require(json, token != null && token.isNumeric(), "a number belongs");
            row.add(json.getFloatValue());
        }
        float[] values = new float[row.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = row.get(i);
        }
        return values;
    }

    private static void require(JsonParser json, boolean holds, String belongs) throws IOException {
        if (!holds) {
            String found = json.currentToken() == null ? "nothing" : json.getText();
            throw CliException.users(
                    "INPUT_INVALID",
                    "line " + json.currentTokenLocation().getLineNr() + " has '" + found + "' where " + belongs,
                    REMEDY);
        }
    }

    private static List<float[]> csv(String text) {
        List<float[]> rows = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isBlank()) {
                continue;
            }
            String[] cells = line.split(",", -1);
            float[] row = new float[cells.length];
            for (int i = 0; i < cells.length; i++) {
                String cell = cells[i].strip();
                if (!NUMBER.matcher(cell).matches()) {
                    throw CliException.users(
                            "INPUT_INVALID", "line " + number + ": '" + cell + "' is no number", REMEDY);
                }
                row[i] = Float.parseFloat(cell);
            }
            rows.add(row);
        }
        return rows;
    }

    /** Ends the command if a model of {@code pixels} inputs cannot read these. */
    void mustFit(int pixels) {
        if (values.isEmpty() || values.size() > MAX) {
            throw CliException.users("INPUT_INVALID", "there are " + values.size() + " inputs", "give 1 to " + MAX);
        }
        for (int i = 0; i < values.size(); i++) {
            float[] row = values.get(i);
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
}
