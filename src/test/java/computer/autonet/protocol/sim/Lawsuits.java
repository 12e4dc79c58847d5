package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One seed: people claim things at a court, jurors come and go, judge, are silent or lie, while hosts and network fail. */
final class Lawsuits {
    private static final long FAULTS_MILLIS = 60_000;
    private static final long END_MILLIS = 3_600_000;
    private static final int PEOPLE = 26;
    private static final BlobId BLOB = BlobId.of(new byte[] {1});

    private final World world;
    private final List<Party> people = new ArrayList<>();
    private final Map<Object, Integer> votes = new HashMap<>();
    private Optional<ProcessId> court = Optional.empty();
    private Optional<ProcessId> dao = Optional.empty();
    private final boolean judges;
    private boolean calm;
    private int seen;

    Lawsuits(long seed) {
        var identities = new ArrayList<Identity>();
        for (int i = 0; i < PEOPLE; i++) {
            identities.add(new Identity(Hash.digest("citizen " + i)));
        }
        this.judges = seed % 4 == 0;
        this.world = new World(
                seed,
                identities,
                Amount.ofTokens(10_000),
                identities.subList(0, 1),
                seed % 5 == 0 ? World.Faults.NONE : World.Faults.MANY);
        identities.forEach(identity -> people.add(new Party(world, identity, Party.Vices.NONE)));
    }

    World world() {
        return world;
    }

    void run() {
        for (int i = 0; i < PEOPLE; i++) {
            int person = i;
            everySoOften(() -> play(person));
        }
        for (Party member : people.subList(0, 3)) {
            everySoOften(() -> member.sit(true));
        }
        long start = world.nowMillis();
        while (world.step(start + FAULTS_MILLIS)) {
            // every step checks its invariants
        }
        calm = true;
        world.calm();
        while (!isOver()) {
            if (world.nowMillis() > start + END_MILLIS) {
                throw new AssertionError("a trial does not end");
            }
            long next = world.nowMillis() + 500;
            while (world.step(next)) {
                // every step checks its invariants
            }
        }
        afterwards();
    }

    private void everySoOften(Runnable action) {
        world.after(30 + world.random.nextLong(370), () -> {
            action.run();
            everySoOften(action);
        });
    }

    private void play(int person) {
        Party party = people.get(person);
        if (court.isEmpty()) {
            if (person == 0) {
                found(party);
            }
            return;
        }
        if (person < 4) {
            debate(party, person);
        }
        world.read(court.get(), CourtState.Founded.class).ifPresent(state -> {
            if (person < 4) {
                sue(party, state);
            } else {
                serve(party, person, state);
            }
            state.trials().values().stream()
                    .filter(docket -> !docket.over())
                    .forEach(docket -> world.read(docket.trial(), TrialState.Opened.class)
                            .ifPresent(trial -> judge(party, docket, trial)));
        });
    }

    private void found(Party founder) {
        ProcessId account = world.account(founder.identity);
        var journal = world.host(account).journal;
        while (seen < journal.size()) {
            for (Event event : journal.get(seen++).draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    if (created.process().kind() == Kind.COURT) {
                        court = Optional.of(created.process());
                    } else {
                        dao = Optional.of(created.process());
                    }
                }
            }
        }
        if (court.isEmpty()) {
            var terms = new CourtTerms(
                    3, Amount.ofTokens(2), Amount.ofTokens(5), 1_500, 2_500, 2_500, 2_000, judges ? 2 : 0);
            founder.act(
                    account,
                    new AccountCommand.Create(
                            new CourtCommand.Found(founder.identity, "fair", terms), Amount.ZERO, Asset.ATN));
        }
    }

    /** Members of an organisation in which jurors decide. */
    private void debate(Party member, int person) {
        if (dao.isEmpty()) {
            if (person == 0) {
                found(member);
                organise(member);
            }
            return;
        }
        DaoState.Founded state = world.read(dao.get(), DaoState.Founded.class).orElse(null);
        if (state == null || calm) {
            return;
        }
        if (!state.authors().containsKey(member.identity) && world.chance(20)) {
            var pay = new Measure.Pay(
                    Asset.ATN, List.of(new Payment(people.get(5).identity.address(), Amount.ofTokens(1))));
            member.act(dao.get(), new DaoCommand.Propose("Pay", "", "", List.of(new Alternative("", List.of(pay)))));
        }
        state.proposals().values().stream().filter(Tabled::isOpen).forEach(tabled -> {
            if (world.chance(30)) {
                member.act(
                        world.account(member.identity),
                        CourtCommand.lock(
                                court.orElseThrow(),
                                CourtCommand.Claim.PURPOSE,
                                Amount.ofTokens(6),
                                world.nowMillis(),
                                new CourtCommand.Refer(tabled.proposal())));
            }
        });
    }

    private void organise(Party founder) {
        if (dao.isPresent()) {
            return;
        }
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Jury(court.orElseThrow(), 4_000),
                500,
                500,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(20)),
                20_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        founder.act(
                world.account(founder.identity),
                new AccountCommand.Create(
                        new DaoCommand.Found(
                                founder.identity,
                                "makers",
                                "",
                                charter,
                                people.subList(0, 4).stream()
                                        .map(person -> person.identity)
                                        .toList()),
                        Amount.ofTokens(100),
                        Asset.ATN));
    }

    private void sue(Party claimant, CourtState.Founded state) {
        if (calm) {
            return;
        }
        long open = state.trials().values().stream()
                .filter(docket -> !docket.over())
                .count();
        if (open < 2 && state.jurors().size() > 8 && world.chance(10)) {
            Amount sum = Amount.ofTokens(world.random.nextInt(50));
            var rulings = List.of(
                    new Ruling("yes", Optional.of(people.get(1).identity.address())),
                    new Ruling("no", Optional.empty()));
            claimant.act(
                    world.account(claimant.identity),
                    CourtCommand.lock(
                            court.orElseThrow(),
                            CourtCommand.Claim.PURPOSE,
                            state.terms().fee().share(3, 1).plus(sum),
                            world.nowMillis(),
                            open % 2 == 0
                                    ? new CourtCommand.Claim("Is it done?", "", List.of(), rulings, sum)
                                    : new CourtCommand.Claim("Is it done?", "", List.of(), rulings, sum).inPrivate()));
        }
        if (open < 2 && state.jurors().size() > 8 && world.chance(3)) {
            var text = new ConstitutionalText(1, claimant.identity, "Clarity", "Say what you mean.");
            claimant.act(
                    world.account(claimant.identity),
                    CourtCommand.lock(
                            court.orElseThrow(),
                            CourtCommand.Claim.PURPOSE,
                            state.terms().fee().share(3, 1),
                            world.nowMillis(),
                            new CourtCommand.Review(text)));
        }
        state.trials().forEach((number, docket) -> {
            if (!docket.over() && world.chance(10)) {
                int round = docket.funds().size();
                claimant.act(
                        world.account(claimant.identity),
                        CourtCommand.lock(
                                court.orElseThrow(),
                                CourtCommand.Claim.PURPOSE,
                                state.terms().fee().share(state.terms().seats(round), 1),
                                world.nowMillis(),
                                new CourtCommand.Contest(number)));
            }
        });
    }

    private void serve(Party juror, int person, CourtState.Founded state) {
        boolean there = state.jurors().containsKey(juror.identity);
        if (!there && !calm) {
            juror.act(
                    world.account(juror.identity),
                    CourtCommand.lock(
                            court.orElseThrow(),
                            CourtCommand.Enlist.PURPOSE,
                            Amount.ofTokens(5 + world.random.nextInt(20)),
                            world.nowMillis(),
                            new CourtCommand.Enlist(judges ? "model " + person % 3 : "")));
        } else if (there && !calm && world.chance(2)) {
            juror.act(court.orElseThrow(), new CourtCommand.Resign());
        }
    }

    private Hash salt(ProcessId trial, Identity juror) {
        return Commitment.tagged("salt")
                .with(trial.hash())
                .with(juror.address())
                .hash();
    }

    /** Jurors mostly know the truth, which is the first ruling; some lie, and some are silent. */
    private void judge(Party juror, Docket docket, TrialState.Opened trial) {
        ProcessId id = docket.trial();
        if (trial.stage() == Stage.HEARING && world.chance(20)) {
            juror.act(
                    id,
                    trial.matter().confidential()
                            ? new TrialCommand.Submit("", Optional.of(BLOB), false)
                            : new TrialCommand.Submit("I saw it", Optional.empty(), false));
            return;
        }
        if (trial.stage() == Stage.SEALING
                && trial.matter().confidential()
                && trial.matter().parties().contains(juror.identity.address())
                && trial.disclosures().isEmpty()) {
            juror.act(id, new TrialCommand.Disclose(BLOB));
        }
        Optional<JurySeat> seat =
                trial.panels().isEmpty() ? Optional.empty() : trial.panel().seat(juror.identity);
        if (seat.isEmpty() || Math.floorMod(salt(id, juror.identity).hashCode(), 10) == 0) {
            return;
        }
        int choice = votes.computeIfAbsent(
                List.of(id, juror.identity), any -> world.chance(80) ? 1 : world.random.nextInt(3));
        if (trial.stage() == Stage.SEALING && seat.get().seal().isEmpty()) {
            juror.act(
                    id,
                    new TrialCommand.Seal(
                            Panel.seal(id, trial.round(), juror.identity, choice, salt(id, juror.identity))));
        } else if (trial.stage() == Stage.OPENING
                && seat.get().seal().isPresent()
                && seat.get().choice() == JurySeat.SILENT) {
            juror.act(
                    id,
                    new TrialCommand.Reveal(
                            choice,
                            salt(id, juror.identity),
                            seat.get().model().isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(new Reasoning(seat.get().model(), Hash.digest("prompt"), BLOB))));
        }
    }

    // The end

    private boolean isOver() {
        return world.isQuiet()
                && world.all().stream()
                        .allMatch(host -> host.domain() instanceof TrialState.Opened trial
                                ? trial.stage() == Stage.OVER
                                : !(host.domain() instanceof ProposalState.Put)
                                        || host.domain() instanceof ProposalState.Closed);
    }

    private void afterwards() {
        var sums = new TreeMap<Asset, Amount>();
        for (Host<?, ?, ?> host : world.all()) {
            host.verify();
            if (host.domain() instanceof AccountState account) {
                account.totals().forEach((asset, amount) -> sums.merge(asset, amount, Amount::plus));
            } else if (host.domain() instanceof CourtState.Founded state) {
                assertThat(state.trials().values()).allMatch(Docket::over);
                assertThat(state.convened()).isEmpty();
                assertMoneyInvariants(host.id, state);
                assertThat(state.resigned()).as("who resigned has left").isEmpty();
                state.jurors().forEach((who, juror) -> {
                    assertThat(juror.risked()).as("no seat stays").isEqualTo(Amount.ZERO);
                    assertThat(world.read(world.account(who), AccountState.class)
                                    .orElseThrow()
                                    .locks()
                                    .get(juror.lock()))
                            .satisfies(lock -> {
                                assertThat(lock.amount()).isEqualTo(juror.stake());
                                assertThat(lock.released()).isFalse();
                            });
                });
            }
        }
        assertThat(world.invariants.inFlight().values()).containsOnly(BigInteger.ZERO);
        assertThat(sums).isEqualTo(world.genesis.issued());
        people.forEach(Party::checkReceipts);
    }

    /** Only a juror that was silent or voted against the last ruling loses a bond. Ended trials keep no lock. */
    private void assertMoneyInvariants(ProcessId id, CourtState.Founded state) {
        var blameless =
                new ArrayList<>(people.stream().map(person -> person.identity).toList());
        var invariants = new MoneyInvariants(world);
        for (Docket docket : state.trials().values()) {
            TrialState.Opened trial =
                    world.read(docket.trial(), TrialState.Opened.class).orElseThrow();
            trial.panels().stream()
                    .flatMap(panel -> panel.seats().stream())
                    .filter(seat -> seat.choice() == JurySeat.SILENT
                            || (trial.ruling() != 0 && seat.choice() != trial.ruling()))
                    .forEach(seat -> blameless.remove(seat.juror()));
            invariants.assertBounded(docket.trial(), 20_000, 8);
        }
        invariants.assertNotSlashed(blameless, CourtCommand.Enlist.PURPOSE);
        invariants.assertEveryLockEnds();
        invariants.assertPaymentsCovered(id);
        invariants.assertBounded(id, 20_000, 4 * PEOPLE);
        people.forEach(person -> assertThat(world.read(world.account(person.identity), AccountState.class)
                        .orElseThrow()
                        .locks()
                        .values())
                .as("fees of ended trials")
                .noneMatch(lock -> lock.purpose().equals(CourtCommand.Claim.PURPOSE)));
    }

    /** Trials that ended with a ruling, and how many panels they had. */
    int[] ruled() {
        int[] found = new int[2];
        for (Host<?, ?, ?> host : world.all()) {
            if (host.domain() instanceof TrialState.Opened trial && trial.ruling() != 0) {
                found[0]++;
                found[1] += trial.panels().size();
            }
        }
        return found;
    }
}
