package computer.autonet.adapter.llm;

import computer.autonet.base.Bytes;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;

/**
 * Tests whether an endpoint's model sees images, because some servers drop them without an error (TRIAL-15). The model must name the
 * colours of plain pictures in a random order. The texts are equal, so a blind model with a fixed answer never passes, and one that
 * guesses passes once in 256 times.
 */
final class VisionProbe {
    private static final Map<String, Integer> COLOURS =
            Map.of("red", 0xFF0000, "green", 0x00A000, "blue", 0x0000FF, "yellow", 0xFFFF00);
    private static final String QUESTION = "What color is this image? Answer with one word.";
    private static final int SIDE = 64;

    /** With the room that {@link ChatEndpoint#askForText} adds, enough for a model that thinks first. */
    private static final int TOKENS = 64;

    private VisionProbe() {}

    /** @throws JudgeException with CANNOT_SEE unless the model names every colour */
    static void check(ChatEndpoint endpoint) {
        List<String> order = new ArrayList<>(COLOURS.keySet());
        Collections.shuffle(order);
        for (String colour : order) {
            String answer = ask(endpoint, Objects.requireNonNull(COLOURS.get(colour)));
            List<String> words = List.of(answer.toLowerCase(Locale.ROOT).split("[^a-z]+", -1));
            if (!order.stream().filter(words::contains).toList().equals(List.of(colour))) {
                throw EndpointError.cannotSee(
                        "the model calls a " + colour + " test picture " + EndpointError.quoted(answer));
            }
        }
    }

    private static String ask(ChatEndpoint endpoint, int rgb) {
        List<EvidenceImage> picture = List.of(picture(rgb, SIDE));
        try {
            return endpoint.askForText(endpoint.request("You describe images.", "", picture, QUESTION, TOKENS), false)
                    .content();
        } catch (JudgeException e) {
            boolean answered = e.reason() == Reason.OTHER_FORM || e.reason() == Reason.OUT_OF_TOKENS;
            throw answered ? EndpointError.cannotSee("asked about a test picture, " + e.problem()) : e;
        }
    }

    /** A square of one colour in 8-bit RGB. */
    static EvidenceImage picture(int rgb, int side) {
        ByteBuffer row = ByteBuffer.allocate(1 + 3 * side).put((byte) 0);
        while (row.hasRemaining()) {
            row.put((byte) (rgb >> 16)).putShort((short) rgb);
        }
        var pixels = new ByteArrayOutputStream();
        try (var deflater = new DeflaterOutputStream(pixels)) {
            for (int y = 0; y < side; y++) {
                deflater.write(row.array());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ByteBuffer header = ByteBuffer.allocate(13).putInt(side).putInt(side);
        var file = new ByteArrayOutputStream();
        file.writeBytes(Bytes.ofHex("89504e470d0a1a0a").toArray());
        file.writeBytes(chunk("IHDR", header.put((byte) 8).put((byte) 2).array()));
        file.writeBytes(chunk("IDAT", pixels.toByteArray()));
        file.writeBytes(chunk("IEND", new byte[0]));
        return new EvidenceImage("image/png", Bytes.of(file.toByteArray()));
    }

    private static byte[] chunk(String type, byte[] data) {
        ByteBuffer chunk = ByteBuffer.allocate(12 + data.length).putInt(data.length);
        chunk.put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
        var checksum = new CRC32();
        checksum.update(chunk.array(), 4, 4 + data.length);
        return chunk.putInt((int) checksum.getValue()).array();
    }
}
