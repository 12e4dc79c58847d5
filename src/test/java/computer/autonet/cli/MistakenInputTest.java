package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Wrong files, stray flags, short ids and hostile text, across the commands. */
class MistakenInputTest extends AtAShell {
    private static final String PROGRAM = "prog" + "A".repeat(39);

    /** In the line, a tilde stands for the test's folder. */
    private void refused(String line, String... error) {
        Shell.Ran ran = shell.run(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", temp.toString()))
                .toArray(String[]::new));
        assertThat(ran.err()).as(line).contains(error).hasLineCount(1).doesNotContain("java.", "Exception");
        assertThat(ran.exit()).as(line).isEqualTo(2);
    }

    @Test
    void cli10AHugeFileIsRefusedByItsSize() throws IOException {
        try (var big = new RandomAccessFile(temp.resolve("big").toFile(), "rw")) {
            big.setLength(3L << 30);
        }
        refused("charter check ~/big", "TOO_LARGE", "3072 MiB", "256 KiB");
        refused("charter check /dev/zero", "256 KiB");
        refused("charter simulate stakers --votes ~/big", "16 MiB");
        refused("problem create ~/big --as alice", "1 MiB");
        refused("problem answer 12345678 ~/big --as alice", "1 MiB");
        refused("program spawn ~/big --as alice", "256 KiB");
        refused("program publish ~/big --as alice", "32 MiB");
        refused("program send " + PROGRAM + " --data @~/big --as alice", "256 KiB");
        refused("verify-proof ~/big --root " + "0".repeat(64), "16 MiB");
        refused("key list --keystore ~/big --password-file ~/password", "16 MiB");
        refused("key list --keystore ~/keys.p12 --password-file ~/big", "16 MiB");
        Files.move(temp.resolve("big"), temp.resolve("genesis.json"));
        assertThat(shell.run("verify", temp.toString()).err()).contains("3072 MiB, and the limit");
    }

    @Test
    void cli11AWrongFileIsNamedForWhatItIs() throws IOException {
        Files.writeString(temp.resolve("module.lua"), "\0asm\1\0\0\0");
        Files.writeString(temp.resolve("pem.p12"), "-----BEGIN PRIVATE KEY-----\n");
        Files.writeString(temp.resolve("wide.json"), "{\"title\":1}", StandardCharsets.UTF_16LE);
        refused("program spawn ~/module.lua --as alice", "a WebAssembly module", "program publish");
        refused("key list --keystore ~/pem.p12 --password-file ~/password", "a PEM key");
        refused("charter check ~/keys.p12", "a PKCS#12 keystore");
        refused("problem create ~/wide.json --as alice", "UTF-16");
        assertThat(shell.run("verify", temp.resolve("keys.p12").toString()).err())
                .contains("it is a PKCS#12 keystore");
        refused("program spawn ~ --as alice", "is a folder");
        refused("blob put ~/absent --as alice", "no such file", "correct the path");
        refused("blob get " + "0".repeat(64) + " --out ~/absent/file", "there is no folder");
        refused("blob get " + "0".repeat(64) + " --out ~/password/file", "is a file, not a folder");
    }

    @Test
    void cli13FlagsThatWouldBeLostAreRefused() {
        String propose = "proposal create 12345678 --as alice --title t ";
        refused(propose + "--governor none", "no effect without --ratify");
        refused(propose + "--action Buy", "no effect without --instruct");
        refused(propose + "--stake 50", "no effect without --enter");
        refused(propose + "--pay bob=5 --pay bob=5", "'bob' twice");
        refused(propose + "--choice a --choice b --ratify", "creates a poll");
        refused("delegate grant 12345678 bob --as alice --share 0.5", "50% or 0.5%");
        refused("law propose --as alice --title t solver-stake=60 solver-stake=70", "twice");
        refused("program run ~/password --as alice --program " + PROGRAM, "not both");
    }

    @Test
    void tagsPastTheirLimitsAreTheUsersError() {
        String send = "program send " + PROGRAM + " --as alice --tag ";
        refused(send + "Recipient=", "TAG_VALUE_SIZE");
        refused(send + "Note=" + "0".repeat(3073), "TAG_VALUE_SIZE");
        refused(send + "=1", "TAG_NAME_SIZE");
        refused(send + "Action=A --action B", "differ");
    }

    private String dao(String name) {
        return ok("dao", "create", "--as", "alice", "--name", name, "--charter", "stakers", "--json")
                .json()
                .get("dao")
                .asText();
    }

    @Test
    void cli09ANameStaysTextInTablesFieldsErrorsAndJson() {
        String name = "a\033[2J\nforged" + (char) 0x202e;
        String escaped = "a\\u001b[2J\\nforged\\u202e";
        String dao = dao(name);
        assertThat(ok("dao", "list").out()).contains(escaped);
        assertThat(ok("dao", "show", dao).out()).contains(escaped);
        refused("dao join " + dao + " 1 --as bob", escaped);
        Shell.Ran json = ok("dao", "show", dao, "--json");
        assertThat(json.out()).contains("\\u202e");
        assertThat(json.json().get("name").asText()).isEqualTo(name);
    }

    @Test
    void cli12AShortIdNamesAProcessButNeverAnAddress() {
        String dao = dao("club");
        String brief = ProcessId.parse(dao).brief();
        ok("account", "transfer", "--as", "alice", "--to", brief, "7");
        assertThat(ok("account", "show", brief).out())
                .contains("7 ATN")
                .isEqualTo(ok("account", "show", dao).out());
        assertThat(ok("process", "show", brief.substring(4).toUpperCase(Locale.ROOT))
                        .out())
                .contains(dao);
        ok("export", "--out", temp.resolve("export").toString(), "--process", brief);
        refused("account transfer 1 --as alice --to " + shell.identity("bob").brief(), "all 64 digits");
    }
}
