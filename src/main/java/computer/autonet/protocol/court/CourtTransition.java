package computer.autonet.protocol.court;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds one state transition of a court. Each step sees the effects of the earlier ones. */
final class CourtTransition {
    private final Context context;
    private final Acts<CourtEvent> acts;
    private Founded state;

    CourtTransition(Founded state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    void record(CourtEvent event) {
        acts.event(event);
        state = event.evolve(state);
    }

    Decision.Accepted<CourtEvent> accepted() {
        return (Decision.Accepted<CourtEvent>) acts.accept();
    }

    void pay(Hash owner, long lock, List<Payment> payments) {
        if (!payments.isEmpty()) {
            acts.send(context.accountOf(owner), new AccountCommand.Pay(lock, payments));
        }
    }

    Founded state() {
        return state;
    }

    Acts<CourtEvent> acts() {
        return acts;
    }

    /** Begins a trial. */
    void open(Filing filing) {
        open(filing, List.of(), "");
    }

    /** Begins a trial with the claimant's images and statement in evidence. */
    void open(Filing filing, List<BlobId> images, String statement) {
        ProcessId trial = acts.nextChild(TrialRules.KIND);
        record(new CourtEvent.Claimed(filing.matter().number(), filing.docket(trial)));
        acts.send(trial, new TrialCommand.Open(filing.matter(), images, statement));
    }

    /** Begins a trial, at a single model's court once the constitution has said who can overrule it (COURT-14). */
    void begin(Filing filing, List<BlobId> images) {
        if (state.terms().hasSingleModel()) {
            review(filing, images);
        } else {
            open(filing, images, "");
        }
    }

    /** CONST-12: begins a trial about the constitution, once that has added its amendments. */
    void review(Filing filing, List<BlobId> images) {
        if (RulesFeature.CITED_AMENDMENTS.isEnacted(context.law())) {
            tellConstitution(new ConstitutionCommand.Cite(new CourtCommand.Hear(filing, images, "", Optional.empty())));
        } else {
            open(filing, images, "");
        }
    }

    void tellConstitution(ConstitutionCommand command) {
        acts.send(context.owned(Kind.CONSTITUTION, context.genesis().networkId()), command);
    }

    /** COURT-10. */
    void archive() {
        if (!RulesFeature.ARCHIVED_HISTORY.isEnacted(context.law())) {
            return;
        }
        long newest = state.trialCount() - CourtRules.KEPT_TRIALS;
        List<Long> finished = state.trials().entrySet().stream()
                .takeWhile(row -> row.getKey() <= newest)
                .filter(row -> row.getValue().over())
                .limit(CourtRules.MAX_ARCHIVED)
                .map(Map.Entry::getKey)
                .toList();
        if (!finished.isEmpty()) {
            record(new CourtEvent.Archived(finished));
        }
    }

    void release(Fund fund) {
        acts.send(context.accountOf(fund.owner()), new AccountCommand.Release(fund.lock(), 0));
    }

    /** COURT-03: whoever resigned leaves when it has no seat, and no draw is under way that began before. */
    void dismiss() {
        for (Map.Entry<Identity, Long> entry : List.copyOf(state.resigned().entrySet())) {
            Juror juror = Tables.at(state.jurors(), entry.getKey());
            if (juror.risked().isZero()
                    && state.convened().values().stream().allMatch(since -> since > entry.getValue())) {
                record(new CourtEvent.Dismissed(entry.getKey()));
                release(new Fund(entry.getKey().address(), juror.lock()));
            }
        }
    }

    /** COURT-04: one seat for each owner, by stake, of those who had enlisted before the matter was known. */
    List<Identity> draw(Docket docket, Hash seed, int seats) {
        long last = context.timestampMillis() + state.terms().longestMillis();
        var places = new TreeMap<Identity, Roster.Place>();
        Set<Hash> parted = new HashSet<>(docket.parties());
        docket.seated()
                .forEach(juror -> parted.add(Tables.at(state.jurors(), juror).owner()));
        docket.namedJurors().orElse(List.of()).forEach(named -> parted.add(named.address()));
        state.jurors().forEach((who, juror) -> {
            boolean free =
                    juror.stake().covers(juror.risked().plus(state.terms().bond()));
            @Nullable Long resigned = state.resigned().get(who);
            if (free
                    && juror.sinceMillis() <= docket.raisedMillis()
                    && (resigned == null || resigned >= docket.askedMillis())
                    && juror.untilMillis() >= last
                    && docket.challenge()
                            .map(challenge -> challenge.admits(who))
                            .orElse(true)
                    && !parted.contains(juror.owner())
                    && !parted.contains(who.address())) {
                places.put(who, new Roster.Place(juror.owner(), juror.stake()));
            }
        });
        int models = state.terms().models();
        List<Identity> drawn = new SeededDraw().draw(seed, new Roster(places), models == 0 ? seats : places.size());
        return seat(drawn, seats, models);
    }

    JurySeat seatOf(Identity juror) {
        JurySeat seat = JurySeat.of(juror, Tables.at(state.jurors(), juror).model());
        return RulesFeature.REPLAYABLE_JUDGES.isEnacted(context.law()) ? seat.withWeights() : seat;
    }

    /** TRIAL-05: judges who all have the same language model could not come to a ruling, and would be paid all the same. */
    private List<Identity> seat(List<Identity> drawn, int seats, int models) {
        List<Identity> panel = new ArrayList<>();
        Set<String> different = new HashSet<>();
        for (Identity next : drawn) {
            String model = seatOf(next).distinctModel();
            boolean free = seats - panel.size() > models - different.size();
            if (panel.size() < seats && (free || !different.contains(model))) {
                panel.add(next);
                different.add(model);
            }
        }
        return panel.size() == seats ? panel : List.of();
    }
}
