package computer.autonet.ml.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.testkit.Pictures;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a judge's model gets of the files that phones and editors write (TRIAL-14). */
class JudgeImageDecoderTest {
    private static byte[] sent(byte[] file) throws IOException {
        return EvidenceImage.decode("photo", file).content().toArray();
    }

    /** Pillow wrote these from one picture of 48 by 32 pixels, which is blue with a red quarter at the top left. */
    private static byte[] fixture(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/llm/images", name));
    }

    @ParameterizedTest
    @CsvSource({
        "progressive.jpg,blue",
        "cmyk.jpg,blue",
        "exif-2.jpg,blue",
        "exif-3.jpg,blue",
        "exif-5.jpg,blue",
        "exif-6.jpg,blue",
        "exif-8.jpg,blue",
        "transparent.png,white"
    })
    void aPictureArrivesUprightAndInRgb(String name, String background) throws IOException {
        byte[] sent = sent(fixture(name));
        assertThat(Pictures.read(sent).getWidth()).isEqualTo(48);
        assertThat(List.of(Pictures.colour(sent, 4, 4), Pictures.colour(sent, 44, 4), Pictures.colour(sent, 4, 28)))
                .containsExactly("red", background, background);
        assertThat(new String(sent, StandardCharsets.ISO_8859_1)).doesNotContain("Exif");
    }

    @Test
    void aLargePictureIsShrunk() throws IOException {
        byte[] sent = sent(Pictures.of("png", 4_000, 100, (x, y) -> x < 2_000 ? Pictures.RED : Pictures.BLUE));
        BufferedImage image = Pictures.read(sent);
        assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(1_536, 38);
        assertThat(List.of(Pictures.colour(sent, 760, 37), Pictures.colour(sent, 775, 0)))
                .containsExactly("red", "blue");
    }

    @Test
    void aSliverIsPaddedWithWhite() throws IOException {
        byte[] sent = sent(Pictures.of("png", 1_000, 1, (x, y) -> Pictures.RED));
        assertThat(Pictures.read(sent).getHeight()).isEqualTo(32);
        assertThat(List.of(Pictures.colour(sent, 999, 0), Pictures.colour(sent, 999, 1)))
                .containsExactly("red", "white");
    }

    @Test
    void scansAreLimitedButAVideoBehindAPhotoIsIgnored() throws IOException {
        byte[] photo = fixture("progressive.jpg");
        Bytes scans = Bytes.ofHex("ffda0008010100013f00".repeat(40));
        assertThat(sent(Bytes.join(Bytes.of(photo), scans).toArray())).isEqualTo(sent(photo));
        byte[] bomb = Bytes.join(Bytes.of(Arrays.copyOf(photo, photo.length - 2)), scans)
                .toArray();
        assertThatThrownBy(() -> sent(bomb)).hasMessageContaining("more than 32 progressive scans");
    }
}
