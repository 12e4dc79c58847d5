package computer.autonet.cli.node;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import computer.autonet.client.court.ModelReview;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.support.Plural;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the prompts of a model review: a text with one on each line, or JSON, which lets a prompt have several lines. */
final class PromptsFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern JSON_START = Pattern.compile("\\s*(\\[\\s*[\"{\\]]|\\{\\s*\")");
    private static final Pattern EDGE_SPACE = Pattern.compile("^\\h++|(?<!\\h)\\h++$");
    private static final String FORMS =
            "write one prompt on each line, or a JSON list of strings or of objects with a \"prompt\"";

    private PromptsFile() {}

    static List<String> read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        String text = TextFile.read(file, MAX_BYTES, "a file of prompts");
        Optional<FileFormat> other = FileFormat.of(file).filter(format -> !format.isText());
        if (other.isPresent() || name.matches(".*\\.[ct]sv")) {
            throw new UnusableFileException(
                    file + " is " + other.map(FileFormat::description).orElse("a table"), FORMS);
        }
        boolean json = name.matches(".*\\.jsonl?") || JSON_START.matcher(text).lookingAt();
        // DOS editors end a file with Ctrl-Z.
        List<String> prompts = (json
                        ? json(file, text).stream()
                        : text.replace("\u001a", "").lines())
                .map(prompt -> EDGE_SPACE.matcher(prompt.strip()).replaceAll(""))
                .filter(prompt -> !prompt.isEmpty())
                .toList();
        if (prompts.isEmpty() || prompts.size() > ModelReview.MAX_PROMPTS) {
            throw new UnusableFileException(
                    file + " has " + Plural.count(prompts.size(), "prompt"), "give 1 to " + ModelReview.MAX_PROMPTS);
        }
        return prompts;
    }

    /** A list, or JSON Lines. */
    private static List<String> json(Path file, String text) throws IOException {
        List<String> prompts = new ArrayList<>();
        try (MappingIterator<JsonNode> items = JSON.readerFor(JsonNode.class).readValues(text)) {
            while (items.hasNextValue()) {
                JsonNode item = items.nextValue();
                JsonNode prompt = item.isObject() ? item.path("prompt") : item;
                if (!prompt.isTextual()) {
                    throw new UnusableFileException(
                            "item " + (prompts.size() + 1) + " of " + file + " has no prompt", FORMS);
                }
                prompts.add(prompt.asText());
            }
        } catch (JsonProcessingException e) {
            throw new UnusableFileException(
                    file + " is not valid JSON after " + Plural.count(prompts.size(), "prompt"), FORMS);
        }
        return prompts;
    }
}
