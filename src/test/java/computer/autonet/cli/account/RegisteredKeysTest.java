package computer.autonet.cli.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.cli.AtAShell;
import org.junit.jupiter.api.Test;

/** Further keys from the command line: registered, rotated, shown as of an entry, and revoked. */
class RegisteredKeysTest extends AtAShell {
    private JsonNode keys(String... at) {
        String[] command = at.length == 0
                ? new String[] {"key", "registered", "alice", "--json"}
                : new String[] {"key", "registered", "alice", "--json", "--at", at[0]};
        return ok(command).json().get("keys");
    }

    @Test
    void key01Key04KeysAreRegisteredRotatedShownAndRevoked() {
        ok("key", "create", "wallet", "--type", "secp256k1");
        for (String use : new String[] {"vrf", "encryption"}) {
            ok("key", "register", "--as", "alice", "--use", use);
        }
        ok("key", "register", "--as", "alice", "--use", "chain", "--with", "wallet");
        var owner = ok("key", "register", "--as", "alice", "--use", "owner", "--with", "bob", "--json");
        assertThat(owner.json().get("key").asText())
                .isEqualTo(shell.identity("bob").toString());
        assertThat(keys()).hasSize(4);
        String first = keys().get(0).get("key").asText();
        var rotated = ok("key", "register", "--as", "alice", "--use", "vrf", "--json");
        assertThat(keys().get(0).get("key").asText())
                .isNotEqualTo(first)
                .isEqualTo(rotated.json().get("key").asText());
        long slot = rotated.json().get("slot").asLong();
        assertThat(keys(Long.toString(slot - 1)).get(0).get("key").asText()).isEqualTo(first);
        ok("key", "revoke", "--as", "alice", "--use", "vrf");
        assertThat(keys()).hasSize(3);
        assertThat(shell.run("key", "revoke", "--as", "alice", "--use", "vrf").err())
                .startsWith("ALREADY_DONE: ");
        assertThat(shell.run("key", "register", "--as", "alice", "--use", "chain", "--with", "bob")
                        .err())
                .startsWith("KEY_UNSUPPORTED: ");
        assertThat(shell.run("key", "register", "--as", "alice", "--use", "owner")
                        .err())
                .startsWith("USAGE: ");
    }
}
