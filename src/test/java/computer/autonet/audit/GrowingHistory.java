package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;

/** A {@link Scene} that gains projects, payments and checkpoints. */
abstract class GrowingHistory {
    @TempDir
    Path temp;

    final Scene scene = new Scene();
    final KernelNetwork network = scene.network;
    final Certifying members = new Certifying(scene);
    final SigningKey owner = scene.keys.get(0);
    private int models;

    /** The credit stays in flight. */
    final void send(String receiver) {
        network.submit(
                owner, network.account(owner), new AccountCommand.Transfer(Hash.digest(receiver), Amount.ofTokens(1)));
    }

    final Certificate certify() {
        network.settle();
        network.nowMillis += 10_000;
        Certificate certificate = members.certify();
        network.nowMillis++;
        return certificate;
    }

    final BlobId newModel() {
        var content = new byte[20_000];
        new Random(++models).nextBytes(content);
        network.blobs.put(BlobId.of(content), content);
        return BlobId.of(content);
    }

    final ProcessId found(BlobId model) {
        var terms = new ProjectTerms(
                "digits",
                scene.terms.recipe(),
                model,
                3,
                Amount.ofTokens(100),
                2,
                3,
                3,
                List.of(),
                3,
                PhaseTimes.each(1_000),
                false);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(owner.identity(), terms), Amount.ofTokens(1), Asset.ATN);
        SealedEntry entry = network.submit(owner, network.account(owner), create);
        network.settle();
        return entry.draft().created(entry.process()).get(0);
    }

    /** Each day has a project, a checkpoint, and a payment that arrives on the next day. */
    final void days(int count) {
        for (int day = 0; day < count; day++) {
            found(newModel());
            certify();
            send("paid");
        }
    }

    static AuditReport verify(Path folder) {
        return new Verifier(new ExportFolder(folder)).verify();
    }
}
