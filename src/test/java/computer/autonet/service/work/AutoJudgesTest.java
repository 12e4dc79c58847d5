package computer.autonet.service.work;

import static computer.autonet.service.work.JudgedNetwork.JUROR;
import static computer.autonet.service.work.JudgedNetwork.OWNER;
import static computer.autonet.service.work.JudgedNetwork.WEIGHT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.Juror;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's judges on virtual time, with a scripted model. */
class AutoJudgesTest {
    private JudgedNetwork node = new JudgedNetwork(List.of(JUROR.identity()));

    private ProcessId ask(String text) {
        var rulings = List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));
        return node.file(new CourtCommand.Claim("Is it fair?", text, List.of(), rulings, Amount.ZERO));
    }

    private List<Integer> votes(ProcessId trial) {
        return node.trial(trial).panels().get(0).seats().stream()
                .map(JurySeat::choice)
                .toList();
    }

    private List<Amount> stakes() {
        return node.state().jurors().values().stream().map(Juror::stake).toList();
    }

    private ProcessId propose(String text) {
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Signatures(1, 600_000),
                1_000,
                1_000,
                Tables.empty(),
                1_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(node.court));
        var founding = new DaoCommand.Found(OWNER.identity(), "club", "", charter, List.of(OWNER.identity()));
        ProcessId dao = node.submit(OWNER, node.account(OWNER), new AccountCommand.Create(founding))
                .created()
                .get(0);
        return node.submit(
                        OWNER, dao, new DaoCommand.Propose("Title", text, "", List.of(new Alternative("", List.of()))))
                .created()
                .get(0);
    }

    @Test
    void court16TheConstitutionsCourtExistsFromGenesisWithItsJurors() {
        ProjectReports.Venue venue = new ProjectReports(node.client).venue().orElseThrow();
        assertThat(venue.court()).isEqualTo(node.court);
        assertThat(venue.jurors()).containsExactly(JUROR.identity());
        assertThat(node.state().terms().judge()).isEqualTo(JudgedNetwork.MODEL.name());
    }

    @ParameterizedTest
    @CsvSource({"We spy., 0, Closed", "We teach., 0, Voting", "We read spy novels., 1, Voting", "We watch., 2, Closed"})
    void court17ThreeSeatsComputeAProposalOnceAndAJurorCanOverruleThem(String text, int overruling, String stage) {
        node.start();
        ProcessId proposal = propose(text);
        ProcessId trial = node.file(new CourtCommand.Refer(proposal));
        node.runUntil(trial, Stage.RULED);
        if (overruling > 0) {
            node.file(new CourtCommand.Contest(1));
            assertThat(new JuryDuty(node.client).waitingFor(JUROR.identity())).hasSize(1);
            node.ruleAsJuror(trial, overruling);
        }
        node.runUntil(() -> !(node.network.state(proposal) instanceof ProposalState.Judging));

        assertThat(node.network.state(proposal).getClass().getSimpleName()).isEqualTo(stage);
        assertThat(votes(trial)).hasSize(3).containsOnly(text.contains("spy") ? 2 : 1);
        assertThat(node.asked).hasSize(1);
        assertThat(node.reserved).containsExactly(WEIGHT_BYTES);
    }

    @Test
    void court14AModelThatNobodyCouldOverruleIsNotAskedAndTheMembersVote() {
        node = new JudgedNetwork(List.of()).start();
        ProcessId proposal = propose("We spy.");
        node.runUntil(node.file(new CourtCommand.Refer(proposal)), Stage.OVER);
        node.run(1);

        assertThat(node.network.state(proposal)).isInstanceOf(ProposalState.Voting.class);
        assertThat(node.asked).isEmpty();
    }

    @Test
    void court18AVoteIsRevealedWhileTheModelComputesAnotherCase() {
        node.start();
        ProcessId first = ask("first");
        ProcessId second = ask("second");
        node.attend(30);
        node.computing = brief -> {
            node.attend(30);
            if (brief.text().equals("second")) {
                assertThat(votes(first)).containsOnly(1);
            }
        };
        node.runUntil(second, Stage.RULED);
        assertThat(node.asked).map(brief -> brief.text()).containsExactly("first", "second");
    }

    @Test
    void court18ACaseThatOutlastsItsDeadlineIsStoppedAndCostsNothing() {
        node.start();
        List<Amount> before = stakes();
        ProcessId slow = ask("slow");
        node.computing = brief -> {
            node.network.elapse(1_800_000);
            node.network.elapse(1_801_000);
            assertThatThrownBy(() -> node.attend(1)).as("the interruption").hasMessageContaining("interrupted");
            throw new CancellationException();
        };
        node.runUntil(slow, Stage.OVER);
        assertThat(node.printed.toString()).contains("stopped before the model had answered");
        assertThat(stakes()).isEqualTo(before);

        node.computing = brief -> {};
        ProcessId next = ask("next");
        node.runUntil(next, Stage.RULED);
        assertThat(votes(next)).containsOnly(1);
    }

    @Test
    void court18ARestartRepeatsOnlyAnUnfinishedCaseAndRevealsWithoutTheModel() {
        node.start();
        ProcessId trial = ask("We spy.");
        node.computing = brief -> {
            throw new CancellationException();
        };
        node.runUntil(() -> !node.asked.isEmpty());
        node.computing = brief -> {};
        node.restart("prompts", 2 * WEIGHT_BYTES);
        node.runUntil(trial, Stage.OPENING);
        node.restart("", 0);
        node.runUntil(trial, Stage.RULED);

        assertThat(votes(trial)).containsOnly(2);
        assertThat(node.asked).hasSize(2);
    }

    @Test
    void court19WithTooLittleMemoryOrAnotherModelNoKeyEnlists() {
        assertThatThrownBy(() -> node.restart("prompts", WEIGHT_BYTES + (1L << 30)))
                .hasMessageContainingAll("OUT_OF_MEMORY", "5120 MiB", "AUTONET_HEAP");
        node.run(3);
        assertThat(node.reserved).isEmpty();
        node.restart("other prompts", 2 * WEIGHT_BYTES);
        node.run(3);

        assertThat(node.state().jurors()).isEmpty();
        assertThat(node.printed.toString()).containsOnlyOnce("OTHER_MODEL");
    }

    @ParameterizedTest
    @CsvSource({"other prompts, does not have the court's model", "prompts, its model failed"})
    void court19EnlistedKeysAbstainAtOnceIfTheModelIsWrongOrFails(String model, String note) {
        node.start();
        List<Amount> before = stakes();
        node.restart(model, 2 * WEIGHT_BYTES);
        node.computing = brief -> {
            throw new IllegalStateException("/home/operator/weights is damaged");
        };
        ProcessId trial = ask("We spy.");
        node.runUntil(trial, Stage.OVER);

        assertThat(votes(trial)).containsOnly(0);
        assertThat(stakes()).isEqualTo(before);
        var why = node.trial(trial).panel().seats().get(0).reasoning().orElseThrow();
        assertThat(JudgeNote.decode(node.network.result(node.client.getBlob(why.transcript())))
                        .orElseThrow())
                .contains(note)
                .doesNotContain("operator");
    }

    @Test
    void court19WithoutAModelInItsSettingsANodeResigns() {
        assertThat(node.start().state().jurors()).hasSize(3);
        node.restart("", 0);
        node.run(3);
        assertThat(node.state().jurors()).isEmpty();
    }
}
