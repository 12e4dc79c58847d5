package computer.autonet.service.predict;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Decodes a market request's images on the buyer's machine. Providers take only PNG, because other decoders need not agree. */
public final class RequestImages {
    private RequestImages() {}

    /** The request with {@code samples} in place of its {@code images}, if one of them is not a PNG. */
    public static JsonNode encode(
            JsonNode request, Supplier<Map<String, byte[]>> preprocessing, Consumer<String> notes) {
        List<byte[]> images =
                request.path("images").valueStream().map(RequestImages::base64).toList();
        if (request.has("samples")
                || images.stream().allMatch(image -> FileFormat.of(image).equals(Optional.of(FileFormat.PNG)))) {
            return request;
        }
        ObjectNode encoded = request.deepCopy();
        encoded.remove("images");
        ArrayNode samples = encoded.putArray("samples");
        Map<String, byte[]> files = preprocessing.get();
        try (PrivateFolder folder = PrivateFolder.temporary()) {
            for (int i = 0; i < images.size(); i++) {
                Path file = Files.write(folder.path().resolve("image-" + i), images.get(i));
                String name = "image " + i;
                try {
                    ModelFiles.installed()
                            .readInputs(
                                    ModelFiles.InputFile.of(file),
                                    files,
                                    note -> notes.accept(note.replace(file.toString(), name)),
                                    batch -> IntStream.range(0, batch.inputs().count())
                                            .forEach(k -> samples.add(
                                                    SampleJson.pixels(RemoteModel.sample(batch.inputs(), k)))));
                } catch (DataFileException e) {
                    throw CliException.users("INPUT_INVALID", e.problem().replace(file.toString(), name), e.remedy());
                }
                if (samples.size() != i + 1) {
                    throw CliException.users(
                            "INPUT_INVALID", name + " holds several images", "give an archive with --input");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return encoded;
    }

    private static byte[] base64(JsonNode image) {
        try {
            return Base64.getDecoder().decode(image.asText());
        } catch (IllegalArgumentException e) {
            throw CliException.users("INPUT_INVALID", "an image is not in base64", "encode it without line breaks");
        }
    }
}
