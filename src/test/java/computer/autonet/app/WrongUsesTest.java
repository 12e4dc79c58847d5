package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people type by mistake, on machines that are not as they should be: one line that says what to do, never a trace. */
class WrongUsesTest {
    private static final String PROJECT = "project:" + "1".repeat(64);
    private static final String COURT = "court:" + "1".repeat(64);
    private static final String ALICE = " --as alice --keystore @keys.p12 --password-file @password";
    private static final String NOBODY = "127.0.0.1:1";
    private static final Pattern TOLD = Pattern.compile("(?m)^[A-Z][A-Z_]+: .+; .+$");

    @TempDir
    private Path folder;

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final String home = System.getProperty("user.home");
    private final List<String> failures = new ArrayList<>();
    private int tried;

    @BeforeEach
    void begin() throws IOException {
        write("password", "right\n");
        write("empty", "");
        write("file", "text");
        write("list.json", "[]");
        write("words.csv", "a,b\n");
        write("null.json", "[[null]]");
        Files.write(folder.resolve("latin"), new byte[] {'p', (byte) 0xE4, '\n'});
        write("umlaut", "p\u00e4ss\n");
        Pkcs12Keys.create(folder.resolve("keys.p12"), "right".toCharArray())
                .add("alice", Ed25519Key.ofSeed(Hash.digest("alice").toArray()));
        System.setProperty("user.home", folder.toString());
    }

    @AfterEach
    void end() {
        System.setProperty("user.home", home);
        System.setOut(out);
        System.setErr(err);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    /** Words are parted by spaces; {@code @name} is a file of the folder, {@code ''} an empty word. */
    private void refused(String line) {
        tried++;
        String[] arguments = line.split(" ");
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = arguments[i].equals("''") ? "" : arguments[i].replace("@", folder + "/");
        }
        var told = new ByteArrayOutputStream();
        var stream = new PrintStream(told, true, StandardCharsets.UTF_8);
        System.setOut(stream);
        System.setErr(stream);
        int status = Main.run(arguments);
        System.setOut(out);
        System.setErr(err);
        String text = told.toString(StandardCharsets.UTF_8);
        if (status < 1
                || status > 2
                || text.contains("\tat ")
                || text.contains("INTERNAL")
                || !TOLD.matcher(text).find()) {
            failures.add("autonet " + line + "\n  ended with " + status + " and said: " + text);
        }
    }

    @Test
    void cli02NoWrongUseGetsATraceAndEachARemedy() {
        String keys = " --keystore @keys.p12 --password-file @password";
        List.of(
                        "nonsense",
                        "account",
                        "account shwo",
                        "status extra",
                        "status --gateway ''",
                        "status --gateway 9090",
                        "status --gateway ::1:9090",
                        "status --gateway http://127.0.0.1:9090",
                        "status --gateway 127.0.0.1:99999",
                        "status --gateway 127.0.0.1:port",
                        "status --gateway no-such-host.invalid:9090",
                        "status --gateway my_host.invalid:9090",
                        "status --gateway " + NOBODY,
                        "status --gateway [::1]:1",
                        "status --timeout 0",
                        "status --timeout soon",
                        "account show zz --gateway " + NOBODY + keys,
                        "account show project:12",
                        "account transfer --to bob 5",
                        "account transfer --as alice --to bob -5" + keys,
                        "account transfer --as alice --to bob 1,5" + keys,
                        "account transfer --as alice --to bob 5 --asset gold" + keys,
                        "account transfer --as alice --to bob 5" + keys,
                        "account stake --as alice --role boss --project " + PROJECT + " 5" + keys,
                        "account withdraw --as alice first" + keys,
                        "project list --limit 0",
                        "project show ''",
                        "project show 12",
                        "project show task:" + "1".repeat(64),
                        "project show " + PROJECT + " --gateway " + NOBODY,
                        "project create --as alice --rounds two --name x" + keys,
                        "project create --as alice --dataset nowhere --name x" + keys,
                        "infer --project " + PROJECT + " --input @absent.csv",
                        "infer --project " + PROJECT + " --input @words.csv",
                        "infer --project " + PROJECT + " --input @null.json",
                        "infer --project " + PROJECT + " --input @latin",
                        "infer --project " + PROJECT + " --input digits:9999",
                        "key create Alice!" + keys,
                        "key create alice --type dsa" + keys,
                        "key show nobody" + keys,
                        "key list --keystore @absent.p12 --password-file @password",
                        "key list --keystore @file --password-file @password",
                        "key list --keystore @ --password-file @password",
                        "key list --keystore @keys.p12 --password-file @file",
                        "key list --keystore @keys.p12 --password-file @absent",
                        "key list --keystore @keys.p12 --password-file @empty",
                        "key list --keystore @keys.p12 --password-file @latin",
                        "key list --keystore @keys.p12 --password-file @",
                        "key create bob --keystore @new.p12 --password-file @umlaut",
                        "key create bob --keystore @file/new.p12 --password-file @password",
                        "key create bob --keystore /proc/new.p12 --password-file @password",
                        "verify @absent",
                        "verify @file",
                        "export --out @file --gateway " + NOBODY,
                        "network create --out @",
                        "network create --out @file/net",
                        "network create --out /proc/net/new",
                        "network create --out @net --nodes a,a",
                        "network create --out @net --time-divisor 0",
                        "network create --out @net --allocate much",
                        "node",
                        "node --config @absent.conf",
                        "node --genesis @absent.json",
                        "node --genesis @list.json",
                        "node --genesis @latin",
                        "node --gateway-port many",
                        "node --cluster-host my_node",
                        "node --journal paper",
                        "worker --as alice --role boss --project " + PROJECT + keys,
                        "worker --as alice --role solver --project nothing" + keys,
                        "demo --rounds 0",
                        "demo --dataset nowhere",
                        "demo --split much",
                        "demo --adversary solver:friendly",
                        "demo --data-dir @file/demo",
                        "bench train --part small",
                        "chain deploy --rpc http://127.0.0.1:1 --wallet @absent --password-file @password",
                        "chain deploy --rpc http://127.0.0.1:1 --wallet @list.json --password-file @password",
                        "chain --port many")
                .forEach(this::refused);
        System.setProperty("user.home", "?");
        refused("key create alice --password-file @password");
        assertThat(Path.of("?")).doesNotExist();
        assertThat(tried).isGreaterThanOrEqualTo(60);
        assertThat(failures).isEmpty();
    }

    @Test
    void cli02NoWrongUseOfWhatPeopleDecideTogetherGetsATraceEither() {
        List.of(
                        "law show --gateway " + NOBODY,
                        "law propose --title x solver-stake=much" + ALICE,
                        "law propose --title x nonsense=1" + ALICE,
                        "law propose --title x solver-stake" + ALICE,
                        "law judge first --support yes" + ALICE,
                        "law judge 1 --support perhaps" + ALICE,
                        "dao create --name x --charter @absent.json" + ALICE,
                        "dao create --name x --charter @list.json" + ALICE,
                        "dao create --name x --charter @latin" + ALICE,
                        "dao create --name x --charter circle --set quorum=much" + ALICE,
                        "dao create --name x --charter circle --set qourum=5%" + ALICE,
                        "dao join dao:12 many" + ALICE,
                        "dao show " + PROJECT,
                        "dao recount @absent",
                        "proposal show dao:12",
                        "proposal create --title x --pay bob dao:12" + ALICE,
                        "proposal vote proposal:12 perhaps" + ALICE,
                        "proposal execute proposal:12 --within soon",
                        "proposal summary proposal:12 --model x --endpoint nowhere",
                        "proposal explain proposal:12 --model x --endpoint " + NOBODY + " --key-file @latin",
                        "circle approve ''" + ALICE,
                        "delegate grant dao:12 bob --share most" + ALICE,
                        "delegate grant dao:12 bob --time soon" + ALICE,
                        "delegate show dao",
                        "charter show nonsense",
                        "charter check @absent.json",
                        "charter check @latin",
                        "charter check @",
                        "charter simulate circle --votes @absent.json",
                        "charter simulate circle --votes @null.json",
                        "charter simulate circle --votes @",
                        "judge ask" + ALICE,
                        "judge show court",
                        "judge serve --court court:12 --model x --endpoint nowhere" + ALICE,
                        "judge serve --court " + COURT + " --model x --endpoint http://" + NOBODY + " --key-file @latin"
                                + ALICE,
                        "court create --name x --seats none" + ALICE,
                        "court create --name x --vote soon" + ALICE,
                        "court enlist " + COURT + " much" + ALICE,
                        "jury open " + COURT + " --sum much" + ALICE,
                        "jury evidence trial:12 text --file @absent" + ALICE,
                        "jury read trial:12 --out @file" + ALICE,
                        "jury vote trial:12 perhaps" + ALICE,
                        "problem create @absent.json" + ALICE,
                        "problem create @list.json" + ALICE,
                        "problem create @latin" + ALICE,
                        "problem enter problem:12 much" + ALICE,
                        "problem answer problem:12 1,two" + ALICE,
                        "committee join much" + ALICE,
                        "committee show --gateway " + NOBODY,
                        "mandate grant --to bob --cap much" + ALICE,
                        "mandate grant --to bob --cap 1 --may everything" + ALICE,
                        "mandate pay --to bob --mandate first 1" + ALICE,
                        "mandate revoke first" + ALICE,
                        "mandate list ''")
                .forEach(this::refused);
        assertThat(failures).isEmpty();
    }

    @Test
    void cli02NoWrongUseOfProgramsBlobsAndClustersGetsATraceEither() {
        List.of(
                        "process show 12",
                        "process show nonsense:12",
                        "process act " + PROJECT + " Nonsense {}" + ALICE,
                        "process act " + PROJECT + " Close {" + ALICE,
                        "process act " + PROJECT + " Close {\"a\":1}" + ALICE,
                        "process watch " + PROJECT + " --from first",
                        "task show " + PROJECT,
                        "task repeat 12345678 --solver 12345678",
                        "task repeat 12345678 --solver 12345678 --data nowhere",
                        "task repeat 12345678 --solver 12345678 --data digits --gateway " + NOBODY,
                        "model list nothing",
                        "model get " + PROJECT + " --out @file/model --gateway " + NOBODY,
                        "model get " + PROJECT + " --out @model --round last",
                        "program new @file",
                        "program new @new --lang cobol",
                        "program spawn @absent.lua" + ALICE,
                        "program spawn @latin" + ALICE,
                        "program spawn" + ALICE,
                        "program spawn @file --cron 5" + ALICE,
                        "program spawn @file --cron often" + ALICE,
                        "program spawn @file --tag x" + ALICE,
                        "program publish @file" + ALICE,
                        "program publish @absent.wasm" + ALICE,
                        "program fuel program:12 much" + ALICE,
                        "program send program:12 --pay much" + ALICE,
                        "program read program",
                        "program resurrect @absent",
                        "program trace program:12 first",
                        "blob get zz --out @new",
                        "blob get " + "1".repeat(64) + " --out @file/new --gateway " + NOBODY,
                        "blob put @absent" + ALICE,
                        "blob put @file --policy many" + ALICE,
                        "blob put @file --keep soon" + ALICE,
                        "blob pin zz" + ALICE,
                        "blob pay zz" + ALICE,
                        "blob stat ''",
                        "blob export zz --car @new",
                        "provider enrol --capacity much" + ALICE,
                        "provider show --gateway " + NOBODY,
                        "provider run --config @absent.conf" + ALICE,
                        "overlay route zz --gateway " + NOBODY,
                        "backup --out @file --gateway " + NOBODY,
                        "spore make --out @ --gateway " + NOBODY,
                        "spore make --out @new --seed nowhere",
                        "spore grow @file --out @new",
                        "spore grow @absent --out @new",
                        "verify-proof @absent --root " + "1".repeat(64),
                        "verify-proof @file --root " + "1".repeat(64),
                        "verify-proof @file --root zz",
                        "cluster show --config @absent.conf",
                        "cluster drain --config @latin",
                        "cluster shards --kind nonsense",
                        "cluster rebalance --timeout 0",
                        "operator --account @absent",
                        "restore @absent",
                        "restore @file --config @absent.conf",
                        "cassandra --port many",
                        "cassandra --port 99999",
                        "network certify --network @absent --node a",
                        "network certify --network @ --node a",
                        "soak --minutes many",
                        "completion extra")
                .forEach(this::refused);
        assertThat(failures).isEmpty();
    }
}
