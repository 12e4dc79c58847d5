import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Pays 1 ATN, stores a blob and reads it back. Arguments: the host and port of a gateway. */
public final class ClientExample {
    public static void main(String[] arguments) {
        // Anyone can compute this key. Use 32 random bytes as the seed of a real one.
        SigningKey alice = Ed25519Key.ofSeed(Hash.digest("alice").toArray());
        Hash payer = alice.identity().address();
        var address = new HostPort(arguments[0], Integer.parseInt(arguments[1]));
        try (RemoteGateway gateway = RemoteGateway.at(address, Duration.ofSeconds(60))) {
            var client = new NetworkClient(gateway);
            ProcessId account = ProcessId.owned(Kind.ACCOUNT, await(client.network()).id(), payer);
            var transfer = new AccountCommand.Transfer(Hash.digest("bob"), Amount.ofTokens(1), Asset.ATN);
            Receipt receipt = await(client.submit(alice, account, transfer));
            System.out.println("slot " + receipt.slot());
            System.out.println("balance " + await(client.account(payer)).state().balance());

            BlobId blob = await(client.putBlob(alice, "hello".getBytes(StandardCharsets.UTF_8)));
            System.out.println("blob " + new String(await(client.getBlob(blob)), StandardCharsets.UTF_8));
        }
    }

    private static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture().join();
    }
}
