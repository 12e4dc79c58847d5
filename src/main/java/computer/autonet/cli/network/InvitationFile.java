package computer.autonet.cli.network;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;

/** An invitation as text that survives mail and editors: its JSON and that JSON's SHA-256, in base64 between two marker lines (INVITE-03). */
final class InvitationFile {
    static final int MAX_BYTES = 1 << 20;

    private static final String BEGIN = "-----BEGIN AUTONET INVITATION-----";
    private static final String END = "-----END AUTONET INVITATION-----";
    private static final String PREFACE = """
            An invitation to an Autonet network. Anyone who has it can claim its grant.
            Save it as a file, and run: autonet network join FILE

            """;

    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** White space, the quote marks of a reply, and anything outside ASCII, such as a no-break space. */
    private static final Pattern LAYOUT = Pattern.compile("[\\s>\\x80-\\xff]+");

    private InvitationFile() {}

    /** Creates a file that only its owner can read, and never replaces one. */
    static void write(Path file, NetworkInvitation invitation) throws IOException {
        String text = encode(invitation.toJson().getBytes(UTF_8));
        if (text.length() > MAX_BYTES / 2) {
            throw CliException.users(
                    "TOO_LARGE",
                    "the certificates of --ca do not fit in an invitation",
                    "name a file with only the gateways' CA");
        }
        try {
            Files.createFile(file, WholeFile.ownerOnly(file));
        } catch (FileAlreadyExistsException e) {
            throw CliException.users("FILE_EXISTS", file + " already exists", "name a new file");
        }
        try {
            Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            Files.delete(file);
            throw e;
        }
    }

    static String encode(byte[] json) {
        Bytes checked = Bytes.join(Bytes.of(json), Hash.digest(json).bytes());
        return PREFACE + BEGIN + "\n" + LINES.encodeToString(checked.toArray()) + "\n" + END + "\n";
    }

    static NetworkInvitation read(Path file) throws IOException {
        byte[] json = verified(file, body(file));
        try {
            JsonNode fields = JSON.readTree(json);
            if (fields.path("version").asInt() > NetworkInvitation.VERSION) {
                throw CliException.users(
                        "VERSION_UNKNOWN", file + " was written by a later release", "upgrade this program");
            }
            return NetworkInvitation.fromJson(fields);
        } catch (IOException | IllegalArgumentException e) {
            throw altered(file, "its fields are not valid");
        }
    }

    /** The base64 between the markers. */
    private static String body(Path file) throws IOException {
        byte[] content = BoundedInput.read(file, MAX_BYTES, "an invitation");
        // All that counts is ASCII, which UTF-16 only pads with zeros.
        String text = new String(content, ISO_8859_1).replace("\0", "");
        int begin = text.indexOf(BEGIN);
        if (begin < 0) {
            throw CliException.users(
                    "INVITATION_INVALID",
                    file + " is not an invitation: it "
                            + FileFormat.of(content)
                                    .filter(format -> format != FileFormat.UTF_16)
                                    .map(format -> "is " + format.description())
                                    .orElse("has no line " + BEGIN),
                    "name the file that network invite wrote");
        }
        if (text.lastIndexOf(BEGIN) != begin) {
            throw CliException.users(
                    "INVITATION_INVALID", file + " holds several invitations", "keep only one in the file");
        }
        int end = text.indexOf(END, begin + BEGIN.length());
        if (end < 0) {
            throw altered(file, "its end is missing");
        }
        return LAYOUT.matcher(text.substring(begin + BEGIN.length(), end)).replaceAll("");
    }

    private static byte[] verified(Path file, String body) {
        byte[] checked;
        try {
            checked = Base64.getDecoder().decode(body);
        } catch (IllegalArgumentException e) {
            throw altered(file, "its text is not base64");
        }
        byte[] json = Arrays.copyOf(checked, Math.max(0, checked.length - Hash.SIZE));
        if (!Arrays.equals(Hash.digest(json).toArray(), Arrays.copyOfRange(checked, json.length, checked.length))) {
            throw altered(file, "its checksum does not match");
        }
        return json;
    }

    private static CliException altered(Path file, String why) {
        return CliException.users(
                "INVITATION_ALTERED",
                file + " was changed after it was written: " + why,
                "ask the inviter to send it again, as an attachment");
    }
}
