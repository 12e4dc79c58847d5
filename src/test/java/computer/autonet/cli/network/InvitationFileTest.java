package computer.autonet.cli.network;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.port.file.FileTooLargeException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationFileTest {
    private static final NetworkInvitation INVITATION = new NetworkInvitation(
            Hash.digest("network"),
            List.of(new HostPort("a.example", 9090), new HostPort("::1", 9100)),
            Optional.of("a certificate\n"),
            Optional.of(Hash.digest("checkpoint")),
            new Identity(Hash.digest("inviter")),
            7,
            Amount.parseTokens("600.000000000000000001"),
            1_900_000_000_000L,
            Hash.digest("secret"),
            true);

    private static final String TEXT = InvitationFile.encode(INVITATION.toJson().getBytes(UTF_8));

    @TempDir
    Path folder;

    private NetworkInvitation read(byte[] content) throws IOException {
        return InvitationFile.read(Files.write(folder.resolve("bob.invite"), content));
    }

    private void assertRefused(String text, String beginning) {
        assertThatThrownBy(() -> read(text.getBytes(UTF_8))).hasMessageStartingWith(beginning);
    }

    @Test
    void invite03MailAndEditorsDoNotChangeAnInvitation() throws IOException {
        for (String text : List.of(
                TEXT,
                TEXT.strip(),
                "\uFEFF" + TEXT.replace("\n", "\r\n") + "\r\n\r\n",
                TEXT.replace("\n", " "),
                TEXT.replace("\n", "\u00a0\n\n  "),
                "Hi Bob,\n\n" + TEXT.replaceAll("(?m)^", "> ") + "\n-- \nAlice\n")) {
            for (var charset : List.of(UTF_8, UTF_16, UTF_16LE)) {
                assertThat(read(text.getBytes(charset))).as(text).isEqualTo(INVITATION);
            }
        }
    }

    @Test
    void invite03AChangedOrMissingCharacterIsNoticed() {
        int first = TEXT.indexOf("-----\n") + 6;
        // The last group of base64 may have bits without meaning.
        for (int at = first; at < TEXT.indexOf("\n-----END") - 4; at += 5) {
            if (TEXT.charAt(at) != '\n') {
                String other = TEXT.charAt(at) == 'A' ? "B" : "A";
                assertRefused(TEXT.substring(0, at) + other + TEXT.substring(at + 1), "INVITATION_ALTERED: ");
                assertRefused(TEXT.substring(0, at) + TEXT.substring(at + 1), "INVITATION_ALTERED: ");
                assertRefused(TEXT.substring(0, at), "INVITATION_ALTERED: ");
            }
        }
    }

    @Test
    void otherFilesAreRefusedByWhatTheyAre() {
        assertRefused("", "INVITATION_INVALID: ");
        assertRefused("a,b\n1,2\n", "INVITATION_INVALID: ");
        assertRefused(TEXT + TEXT, "INVITATION_INVALID: ");
        assertRefused(InvitationFile.encode("{\"version\":2}".getBytes(UTF_8)), "VERSION_UNKNOWN: ");
        for (String json :
                List.of("", "[", "null", "{\"version\":1}", INVITATION.toJson().replace(":9090", ""))) {
            assertRefused(InvitationFile.encode(json.getBytes(UTF_8)), "INVITATION_ALTERED: ");
        }
    }

    @Test
    void invite03TheGatewaysAreBounded() throws IOException {
        String json = INVITATION.toJson();
        String most = json.replace("a.example:9090,", "a.example:9090,".repeat(31));
        assertThat(read(InvitationFile.encode(most.getBytes(UTF_8)).getBytes(UTF_8))
                        .gateways())
                .hasSize(32);
        for (String address : List.of("a.example:9090,".repeat(32), "[" + ":".repeat(500_000) + "!]:1,")) {
            String altered = json.replace("a.example:9090,", address);
            assertRefused(InvitationFile.encode(altered.getBytes(UTF_8)), "INVITATION_ALTERED: ");
        }
    }

    @Test
    void anOversizedFileIsRefusedUnread() throws IOException {
        Path file = folder.resolve("huge.invite");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(4L << 30);
        }
        assertThatThrownBy(() -> InvitationFile.read(file)).isInstanceOf(FileTooLargeException.class);
    }

    /** Invitations that are under way must still find their mandates after an upgrade. */
    @Test
    void invite02TheKeyOfAnInvitationNeverChanges() {
        assertThat(INVITATION.key().identity().toString())
                .isEqualTo("3f4f295e6f9ff46765f7ba765df9471d9d386d751692581787965908242ab432");
    }
}
