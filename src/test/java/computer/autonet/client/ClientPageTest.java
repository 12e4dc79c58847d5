package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.message.DataItem;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

/** The test vector that docs/programming/sdk.md gives to authors of clients is what this program signs. */
class ClientPageTest {
    @Test
    void msg02TheProgramSignsTheVectorOfThePage() throws Exception {
        ClientPage vector = ClientPage.read();
        var key = Ed25519Key.ofSeed(Bytes.ofHex(vector.get("seed")).toArray());
        var transfer = new AccountCommand.Transfer(
                Hash.ofHex(vector.get("to")), new Amount(new BigInteger(vector.get("amount"))));
        var message = MessageCodec.sign(
                key,
                Hash.ofHex(vector.get("network")),
                ProcessId.parse(vector.get("kind") + ":" + vector.get("target")),
                transfer,
                Long.parseLong(vector.get("nonce")),
                Long.parseLong(vector.get("expires")));

        assertThat(message.raw().toHex()).isEqualTo(vector.get("message"));
        assertThat(message.id().toHex()).isEqualTo(vector.get("id"));
        assertThat(message.action()).isEqualTo(vector.get("action"));
        assertThat(message.sender().address().toHex()).isEqualTo(vector.get("address"));
        assertThat(key.owner().toHex()).isEqualTo(vector.get("owner"));
        assertThat(KindCodec.body(transfer).toHex()).isEqualTo(vector.get("body"));
        var item = (DataItem) DataItem.decode(message.raw().toArray());
        assertThat(item.signingDigest().toHex()).isEqualTo(vector.get("digest"));
    }
}
