package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.process.Code;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Organisations issue assets of their own: there is never more of one, and nobody has to take any (DAO-12, ACC-21). */
class OwnAssetTest {
    private static final long DAY = 86_400_000;
    private static final Amount ALL = new Amount(BigInteger.valueOf(1_000));

    @TempDir
    Path temp;

    private final SigningKey ada = KernelNetwork.key("ada");
    private final SigningKey ben = KernelNetwork.key("ben");
    private final KernelNetwork network = new KernelNetwork(List.of(ada, ben));

    /** Signs the founding of an organisation in which ada decides alone. */
    private ProcessId found() {
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Signatures(1, DAY),
                0,
                0,
                Tables.empty(),
                DAY,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        Identity founder = ada.identity();
        var founding = new DaoCommand.Found(founder, "mint", "", charter, List.of(founder), ALL, Optional.empty());
        return network.submit(ada, network.account(ada), new AccountCommand.Create(founding))
                .draft()
                .created(network.account(ada))
                .get(0);
    }

    private Amount balance(ProcessId account, Asset asset) {
        return network.state(account, AccountState.class).balance(asset);
    }

    private void balanced(String folder, Asset asset) {
        new Exporter(network, line -> {}).write(temp.resolve(folder));
        AuditReport verdict = new Verifier(new ExportFolder(temp.resolve(folder))).verify();
        assertThat(verdict.problem()).isEmpty();
        assertThat(verdict.issued(asset)).isEqualTo(ALL);
        assertThat(verdict.held()).contains(verdict.issued());
    }

    @Test
    void dao12Audit07WhatAnOrganisationIssuesIsItsTreasurysAndNoMoreIsThereEver() {
        ProcessId dao = found();
        var asset = new Asset(dao.hash());
        ProcessId treasury = network.owned(Kind.ACCOUNT, dao.hash());
        network.deliverNext();
        assertThat(balance(treasury, asset)).isEqualTo(Amount.ZERO);
        balanced("under way", asset);
        network.settle();
        assertThat(balance(treasury, asset)).isEqualTo(ALL);
        balanced("arrived", asset);
        // Neither another organisation nor another process can issue more of it, or issue something else there.
        var more = new AccountCommand.Issue(asset, ALL);
        assertThat(network.bounced(found(), treasury, more)).isEqualTo(Code.NOT_AUTHORISED);
        assertThat(network.bounced(network.account(ben), treasury, more)).isEqualTo(Code.NOT_AUTHORISED);
        assertThat(network.bounced(dao, treasury, new AccountCommand.Issue(KernelNetwork.GOLD, ALL)))
                .isEqualTo(Code.NOT_AUTHORISED);
        assertThat(network.bounced(dao, network.account(ben), more)).isEqualTo(Code.NOT_AUTHORISED);
    }

    /** Anybody can issue as many assets as it likes, and would fill the accounts of others with them. */
    @Test
    void acc21NobodyHasToTakeWhatStrangersIssue() {
        ProcessId dao = found();
        network.settle();
        var asset = new Asset(dao.hash());
        ProcessId treasury = network.owned(Kind.ACCOUNT, dao.hash());
        Amount five = new Amount(BigInteger.valueOf(5));
        var credit = new AccountCommand.Credit(ben.identity().address(), five, asset, Optional.empty());
        assertThat(network.bounced(treasury, network.account(ben), credit)).isEqualTo(Code.NOT_AUTHORISED);
        network.submit(ben, network.account(ben), new AccountCommand.Accept(List.of(dao.hash())));
        assertThat(network.state(network.account(ben), AccountState.class).accepted())
                .containsExactly(dao.hash());
        network.submit(ben, network.account(ben), new AccountCommand.Accept(List.of()));
        assertThat(network.bounced(treasury, network.account(ben), credit)).isEqualTo(Code.NOT_AUTHORISED);
    }
}
