package computer.autonet.service.cloud;

import static computer.autonet.service.cloud.CircleLedger.ALICE;
import static computer.autonet.service.cloud.CircleLedger.DAVE;
import static computer.autonet.service.cloud.CircleLedger.ERIN;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.testkit.LedgerCapture;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What rules version 5 changes about a circle's messages. */
class VoteMessagesTest {
    private static final Hash OTHER = Hash.digest("other");

    private static CircleLedger network(boolean enacted) {
        var network = new CircleLedger(KnownVersions.latest().with(Parameter.RULES_VERSION, enacted ? 5 : 4));
        LedgerCapture.register(network.ledger);
        return network;
    }

    private static String answer(CircleLedger network, SigningKey key, ProcessId target, Command command) {
        return network.ledger.handle(target, network.ledger.sign(key, target, command))
                        instanceof Outcome.Refused refused
                ? refused.refusal().code().name()
                : "applied";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void msg30AVoteForOtherContentIsRefusedAndOneWithoutADigestCounts(boolean enacted) {
        CircleLedger network = network(enacted);
        ProcessId proposal = network.propose(DAVE, new Measure.Expel(ERIN.identity()));
        assertThat(answer(
                        network,
                        DAVE,
                        proposal,
                        new BoundCommand(network.vote(DAVE, proposal, 1).act(), OTHER)))
                .isEqualTo(enacted ? "COMMITMENT_MISMATCH" : "applied");
        assertThat(answer(
                        network, ERIN, proposal, network.vote(ERIN, proposal, 1).act()))
                .isEqualTo("applied");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void msg30AnOpinionOnAnotherAmendmentIsRefused(boolean enacted) {
        CircleLedger network = network(enacted);
        Hash id = network.ledger.genesis.networkId();
        ProcessId constitution = ProcessId.owned(Kind.CONSTITUTION, id, id);
        network.submit(
                DAVE,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Title", "Text", "", Tables.empty(), Optional.empty(), Optional.empty()));
        assertThat(answer(
                        network,
                        DAVE,
                        constitution,
                        new BoundCommand(new ConstitutionCommand.GiveOpinion(1, true, ""), OTHER)))
                .isEqualTo(enacted ? "COMMITMENT_MISMATCH" : "applied");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void msg16AHybridKeySignsAndOwnsOnlyOnceThatIsEnacted(boolean enacted) {
        CircleLedger network = network(enacted);
        ProcessId proposal = network.propose(DAVE, new Measure.Expel(ERIN.identity()));
        assertThat(answer(network, ALICE, proposal, network.vote(ALICE, proposal, 1)))
                .isEqualTo(enacted ? "applied" : "WRONG_PHASE");

        Bytes owner = ALICE.identity().address().bytes();
        KeyProof proof = KeyProof.by(
                ALICE, KeyProof.message(network.ledger.genesis.networkId(), DAVE.identity(), KeyUse.OWNER, owner, 0));
        assertThat(answer(
                        network,
                        DAVE,
                        network.account(DAVE),
                        new AccountCommand.RegisterKey(KeyUse.OWNER, owner, Optional.of(proof))))
                .isEqualTo(enacted ? "applied" : "BAD_SIGNATURE");
    }
}
