package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.terminal.output.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the logs of agreements say of one keeper among several. */
class EarningsTest {
    private static Identity identity(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray()).identity();
    }

    @Test
    void agree06Agree07OnlyWhatAKeeperHasShownAtItsOwnPlacesCounts() {
        var price = Amount.ofTokens(3);
        var terms = new AgreementTerms(
                List.of(new KeptBlob(Hash.digest("a"), 1, List.of())), 2, price, Amount.ofTokens(1), 9, 1, 1, 1);
        var bond = Amount.ofTokens(1);
        var earnings = new Earnings(identity("ada"));
        earnings.add(List.of(
                new AgreementEvent.Founded(identity("payer"), terms, Law.FIRST, 1, 1),
                new AgreementEvent.Taken(0, identity("ada"), 1, bond, 1),
                new AgreementEvent.Taken(1, identity("bob"), 1, bond, 1),
                new AgreementEvent.Shown(0, price),
                new AgreementEvent.Shown(1, price),
                new AgreementEvent.Shown(0, price),
                new AgreementEvent.Charged(1, bond),
                new AgreementEvent.Charged(0, Amount.parseTokens("0.5")),
                new AgreementEvent.Freed(0),
                new AgreementEvent.Taken(0, identity("bob"), 1, bond, 1),
                new AgreementEvent.Shown(0, price)));
        earnings.add(List.of(new AgreementEvent.Shown(0, price)));
        assertThat(earnings.addTo(new Report()).json())
                .contains("\"auditsPassed\":2", "\"auditsFailed\":1", "\"earned\":\"6")
                .contains("\"charged\":\"0.5");
    }
}
