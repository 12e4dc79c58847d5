package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeysException;
import computer.autonet.port.keys.KeysException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;

/** Wallet files of other programs and of careless hands: opened, or refused for what they are and at once. */
class WalletFormTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    private ObjectNode wallet = JSON.createObjectNode();
    private String address = "";

    @BeforeEach
    void make() throws Exception {
        ECKeyPair pair = ECKeyPair.create(Hash.digest("wallet").toArray());
        wallet = JSON.valueToTree(Wallet.createLight("right", pair));
        address = wallet.get("address").asText();
    }

    private Path written(Consumer<ObjectNode> change) throws IOException {
        ObjectNode other = wallet.deepCopy();
        change.accept(other);
        return Files.writeString(folder.resolve("wallet.json"), other.toString());
    }

    private static ObjectNode crypto(ObjectNode wallet) {
        return (ObjectNode) wallet.get("crypto");
    }

    private static ObjectNode kdf(ObjectNode wallet) {
        return (ObjectNode) crypto(wallet).get("kdfparams");
    }

    @Test
    void whatOtherProgramsWriteOpens() throws IOException {
        Map<String, Consumer<ObjectNode>> forms = new LinkedHashMap<>();
        forms.put("as made", w -> {});
        forms.put("no address", w -> w.remove("address"));
        forms.put(
                "address with 0x in capitals",
                w -> w.put("address", "0x" + address.toUpperCase(java.util.Locale.ROOT)));
        forms.put("no id", w -> w.remove("id"));
        forms.put("a number as text", w -> w.put("version", "3"));
        for (var form : forms.entrySet()) {
            assertThat(WalletFile.open(written(form.getValue()), "right").getAddress())
                    .as(form.getKey())
                    .endsWith(address);
        }
    }

    @Test
    void whatIsNoWalletOrAnotherSortIsNeverCalledAWrongPassword() throws IOException {
        Map<String, Consumer<ObjectNode>> odd = new LinkedHashMap<>();
        odd.put("FILE_DAMAGED no key", w -> w.remove("crypto"));
        odd.put("FILE_DAMAGED no mac", w -> crypto(w).remove("mac"));
        odd.put("FILE_DAMAGED empty mac", w -> crypto(w).put("mac", ""));
        odd.put("FILE_DAMAGED iv", w -> ((ObjectNode) crypto(w).get("cipherparams")).put("iv", "zz"));
        odd.put("FILE_DAMAGED short iv", w -> ((ObjectNode) crypto(w).get("cipherparams")).put("iv", "00".repeat(15)));
        odd.put("FILE_DAMAGED no key length", w -> kdf(w).remove("dklen"));
        odd.put("FILE_DAMAGED key length", w -> kdf(w).put("dklen", 16));
        odd.put("FILE_DAMAGED no derivation", w -> crypto(w).remove("kdfparams"));
        odd.put("FILE_DAMAGED odd n", w -> kdf(w).put("n", 1_000));
        odd.put("FILE_DAMAGED n 0", w -> kdf(w).put("n", 0));
        odd.put("FILE_DAMAGED another's address", w -> w.put("address", "00".repeat(20)));
        odd.put("FILE_DAMAGED unknown derivation", w -> crypto(w).put("kdf", "argon2id"));
        odd.put("KEY_UNSUPPORTED work", w -> kdf(w).put("n", 1 << 30));
        odd.put(
                "KEY_UNSUPPORTED work beyond a long",
                w -> kdf(w).put("n", 1 << 30).put("r", 1 << 26));
        odd.put("KEY_UNSUPPORTED passes", w -> kdf(w).put("p", 1 << 20));
        odd.put("KEY_UNSUPPORTED version", w -> w.put("version", 4));
        odd.put("KEY_UNSUPPORTED cipher", w -> crypto(w).put("cipher", "aes-128-cbc"));
        for (var form : odd.entrySet()) {
            Path file = written(form.getValue());
            refused(form.getKey(), file);
        }
        for (JsonNode other : new JsonNode[] {JSON.nullNode(), JSON.createArrayNode()}) {
            refused("FILE_DAMAGED " + other, Files.writeString(folder.resolve("wallet.json"), other.toString()));
        }
        refused("FILE_DAMAGED nothing", Files.writeString(folder.resolve("wallet.json"), ""));
    }

    private static void refused(String what, Path file) {
        assertThatExceptionOfType(KeysException.class)
                .as(what)
                .isThrownBy(() -> WalletFile.open(file, "right"))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.valueOf(what.substring(0, what.indexOf(' ')))));
    }
}
