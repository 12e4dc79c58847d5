package computer.autonet.service.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LightHostTest {
    private static final SigningKey ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    private static final Hash BOB = Hash.digest("bob");
    private static final Genesis GENESIS = new Genesis(
            "light",
            Law.FIRST,
            1,
            new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(100))),
            Tables.empty(),
            new Identity(Hash.digest("treasury")),
            List.of(ALICE.identity()));

    @TempDir
    Path folder;

    private final AtomicLong millis = new AtomicLong(1_800_000_000_000L);

    private Session open() {
        LightHost host = LightHost.open(folder, GENESIS, () -> Instant.ofEpochMilli(millis.get()));
        return new Session(host.api(), new HostPort("localhost", 0), Duration.ofMinutes(1), host::close);
    }

    private static void pay(Session session) {
        session.submit(ALICE, new AccountCommand.Transfer(BOB, Amount.ofTokens(1)));
    }

    private static Amount balance(Session session, Hash owner) {
        return session.await(session.client().account(owner)).state().balance();
    }

    @Test
    void host30AJournalThatIsCutAnywhereLosesNoMoney() throws IOException {
        try (Session session = open()) {
            pay(session);
            pay(session);
        }
        Path journal = folder.resolve(LightHost.JOURNAL);
        byte[] whole = Files.readAllBytes(journal);
        Set<Amount> received = new HashSet<>();
        for (int at = 0; at < whole.length; at += 97) {
            // A power failure can leave zeros in place of the missing bytes.
            Files.write(journal, Arrays.copyOf(Arrays.copyOf(whole, at), at % 2 == 0 ? whole.length : at));
            open().close();
            try (Session session = open()) {
                received.add(balance(session, BOB));
                assertThat(balance(session, BOB)
                                .plus(balance(session, ALICE.identity().address())))
                        .as("byte %d", at)
                        .isEqualTo(Amount.ofTokens(100));
            }
        }
        assertThat(received).containsOnly(Amount.ZERO, Amount.ofTokens(1), Amount.ofTokens(2));
    }

    @Test
    void host30DamageBeforeAnIntactRecordIsRefusedAndChangesNothing() throws IOException {
        try (Session session = open()) {
            pay(session);
        }
        Path journal = folder.resolve(LightHost.JOURNAL);
        byte[] whole = Files.readAllBytes(journal);
        for (int at = 0; at < 12; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(journal, damaged);
            assertThatThrownBy(this::open).hasMessageStartingWith("JOURNAL_DAMAGED");
            assertThat(journal).hasBinaryContent(damaged);
        }
    }

    @Test
    void theLogsVerifyAfterTheClockHasJumpedBothWays() {
        for (int days : new int[] {0, 30, -60}) {
            millis.addAndGet(Duration.ofDays(days).toMillis());
            try (Session session = open()) {
                if (days == 0) {
                    session.submit(ALICE, ProcessId.committee(GENESIS.networkId()), new CommitteeCommand.MarkTime());
                }
                pay(session);
                Path export = folder.resolve("export" + days);
                new Exporter(new GatewayLogSource(session), note -> {}).write(export);
                assertThat(new Verifier(new ExportFolder(export)).verify().holds())
                        .isTrue();
            }
        }
    }

    @Test
    void blobsOfAnySizeComeBack() {
        try (Session session = open()) {
            NetworkClient client = session.client();
            for (int size : new int[] {0, 1, 1 << 20, (2 << 20) + 1}) {
                byte[] content = new byte[size];
                new Random(size).nextBytes(content);
                assertThat(session.await(client.findBlob(BlobId.of(content)))).isEmpty();
                BlobId id = session.await(client.putBlob(ALICE, content));
                assertThat(session.await(client.getBlob(id))).isEqualTo(content);
            }
        }
    }

    @Test
    void aFolderHasOneHostAtATime() {
        try (Session first = open()) {
            assertThatThrownBy(this::open).hasMessageStartingWith("JOURNAL_IN_USE");
            pay(first);
        }
    }

    @Test
    void aDiskFailureRefusesEveryCallUntilARestart() throws IOException {
        try (Session session = open()) {
            pay(session);
            Files.delete(folder.resolve("blobs/incoming"));
            assertThatThrownBy(() -> session.await(session.client().putBlob(ALICE, new byte[1])))
                    .hasMessageStartingWith("DATA_DIR_UNUSABLE");
            assertThatThrownBy(() -> balance(session, BOB)).hasMessageStartingWith("DATA_DIR_UNUSABLE");
        }
        try (Session session = open()) {
            assertThat(balance(session, BOB)).isEqualTo(Amount.ofTokens(1));
        }
    }
}
