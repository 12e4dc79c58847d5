package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.CountedLogs;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerPaymentsTest {
    private static final SigningKey OWNER = KernelNetwork.key("owner");

    @TempDir
    private Path cache;

    private KernelNetwork network = new KernelNetwork(List.of(OWNER));
    private final ProcessId account = network.account(OWNER);

    private ProcessId found(String name, int payments) {
        var terms = new ProjectTerms(
                name,
                new Recipe("mlp", 8, 8, 10, 7, 10, 8, 3_000, 32),
                BlobId.of(new byte[1]),
                3,
                Amount.ofTokens(100),
                2,
                3,
                3,
                List.of(),
                3,
                PhaseTimes.each(1_000),
                false);
        ProcessId project = network.submit(
                        OWNER, account, new AccountCommand.Create(new ProjectCommand.Found(OWNER.identity(), terms)))
                .draft()
                .created(account)
                .get(0);
        for (int i = 0; i < payments; i++) {
            network.submit(OWNER, account, new AccountCommand.Transfer(project.hash(), Amount.ofTokens(1)));
        }
        return project;
    }

    private OwnerPayments read(LogSource logs) {
        return new OwnerPayments(logs, account, new AccountCache(cache));
    }

    @Test
    void aLaterCommandFetchesOnlyNewEntriesAndKnowsAllProjects() {
        ProcessId first = found("first", 20);
        assertThat(read(network).project("second")).isEmpty();
        ProcessId second = found("second", 1);
        var counted = new CountedLogs(network);
        OwnerPayments payments = read(counted);

        assertThat(payments.project("first")).contains(first);
        assertThat(payments.project("second")).contains(second);
        assertThat(payments.paid(first)).isEqualTo(Amount.ofTokens(20));
        assertThat(counted.bytes)
                .isEqualTo(network.entries(account, 20).stream()
                        .mapToLong(Bytes::size)
                        .sum());
    }

    @Test
    void aCacheOfAnotherHistoryOrWithChangedBytesIsIgnored() throws IOException {
        found("first", 20);
        assertThat(read(network).project("first")).isPresent();
        network = new KernelNetwork(List.of(OWNER));
        ProcessId other = found("other", 25);
        assertThat(read(network).project("first")).isEmpty();

        Path file = cache.resolve(account.hash().toHex() + ".payments");
        Files.writeString(file, Files.readString(file).replace("other", "wrong"));
        assertThat(read(network).project("other")).contains(other);
    }
}
