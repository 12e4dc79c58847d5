package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialState;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What silence and self-dealing gain under the newest rules, in ATN. Silence is compared with honest work on the same seed. A party that
 * deals with itself holds every role in the deal, and is compared with doing nothing.
 */
final class IdleGains {
    /** In ATN. Validators' points are whole numbers. */
    static final double ROUNDING = 1e-6;

    private static final Law LAW = ScriptedProject.LAW.with(Parameter.RULES_VERSION, RulesFeature.LATEST_VERSION);
    private static final SigningKey JUROR =
            Ed25519Key.ofSeed(Hash.digest("juror").toArray());
    private static final int PERIODS = 3;
    private static final int CHECKPOINTS = 3;

    private final long seed;
    private final SplittableRandom random;
    private final Map<String, Double> gains = new LinkedHashMap<>();

    private IdleGains(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /** By strategy. The seed also chooses rewards, prices and stakes. */
    static Map<String, Double> of(long seed) {
        var search = new IdleGains(seed);
        search.projects();
        search.bounties();
        search.markets();
        search.reports();
        search.validators();
        return search.gains;
    }

    private void projects() {
        Amount reward = Amount.parseTokens("0.01").share(1L << random.nextInt(14), 1);
        Supplier<ScriptedProject> create = () ->
                ScriptedProject.under(LAW, seed, ScriptedProject.terms(2, 3, ScriptedProject.CHECKED, 0, reward), 3, 3);
        ScriptedProject honest = create.get().start().finish();
        Map<String, Function<ScriptedProject, List<ScriptedMember>>> groups = new LinkedHashMap<>();
        groups.put("a silent solver", project -> project.solvers.subList(0, 1));
        groups.put("a silent coordinator", project -> project.coordinators.subList(0, 1));
        groups.put("solvers that feign an outage", project -> project.solvers);
        groups.forEach((name, group) -> {
            ScriptedProject project = create.get();
            group.apply(project).forEach(member -> member.conduct = ScriptedMember.Conduct.VANISHED);
            project.start().until(() -> !project.state().summaries().isEmpty());
            project.owner.act(project.id, new ProjectCommand.Close());
            project.finish();
            gains.put(name, gain(project, group.apply(project)) - gain(honest, group.apply(honest)));
        });
        gains.put(
                "an owner with all its project's workers", honest.gain(honest.owner) + gain(honest, honest.members()));
    }

    private static double gain(ScriptedProject project, List<ScriptedMember> group) {
        return group.stream().mapToDouble(member -> project.gain(member.party)).sum();
    }

    /** The first funded identity is the guardian, and so the juror of reports. */
    private SimulatedBounty bounty() {
        return new SimulatedBounty(
                seed,
                court -> SimulatedBounty.terms(2, Optional.empty(), SimulatedBounty.OFFER),
                all -> World.withRealLockTimes(
                        seed,
                        Stream.concat(Stream.of(JUROR.identity()), all.stream()).toList(),
                        Amount.ofTokens(10_000),
                        LAW));
    }

    private void bounties() {
        SimulatedBounty honest = bounty().start().finish();
        SimulatedBounty silent = bounty();
        int holder = random.nextInt(silent.holders.size());
        silent.silent.add(silent.holders.get(holder));
        silent.start().finish();
        gains.put("a silent holder", silent.gain(silent.holders.get(holder)) - honest.gain(honest.holders.get(holder)));
        gains.put(
                "an owner with all its bounty's members",
                honest.gain(List.of(honest.owner, honest.aggregator))
                        + honest.gain(honest.holders)
                        + honest.gain(honest.seats));
    }

    private void markets() {
        Amount price = Amount.parseTokens("0.00001").share(random.nextInt(1, 1_000), 1);
        int units = random.nextInt(1, 1_000);
        gains.put("a silent provider", provide(price, units, false) - provide(price, units, true));

        var market = ScriptedMarket.create(network(), random.nextInt(3) * 250_000L);
        market.join(0, price);
        long tab = market.openTab(0, Amount.ofTokens(100), ScriptedMarket.HOUR);
        market.sell(tab, 0, units);
        market.finish();
        double own = tokens(market.network().total(0)) - tokens(ScriptedNetwork.FUNDS);
        gains.put("a provider that buys from itself", own);
        gains.put(
                "the same, if its record is worth the fees that it shows",
                own + tokens(market.record(0).fees()));
    }

    private ScriptedNetwork network() {
        return new ScriptedNetwork(seed, RulesFeature.LATEST_VERSION);
    }

    /** Two requests, of which it answers the first in any case. */
    private double provide(Amount price, int units, boolean answers) {
        var market = ScriptedMarket.create(network(), 0);
        market.join(2, price);
        long tab = market.openTab(1, Amount.ofTokens(100), ScriptedMarket.HOUR);
        market.sell(tab, 2, units);
        long request = market.ask(tab, 2, units);
        if (answers) {
            market.answer(2, request);
        }
        market.sleep();
        market.finish();
        return tokens(market.network().total(2));
    }

    private void reports() {
        Trial upheld = report(ReportedProject.UPHELD);
        Trial dismissed = report(ReportedProject.DISMISSED);
        gains.put("a silent juror", report(JurySeat.SILENT).juror() - Math.min(upheld.juror(), dismissed.juror()));
        gains.put("an owner with its reporter and juror", upheld.owner() + upheld.reporter() + upheld.juror());
        gains.put("a juror with a false reporter", dismissed.reporter() + dismissed.juror());
    }

    /** What each party of a report has gained. */
    private record Trial(double owner, double reporter, double juror) {}

    private Trial report(int vote) {
        SimulatedBounty sim = bounty();
        World world = sim.world;
        Party reporter = sim.outsiders.get(0);
        var juror = new Party(world, JUROR.identity(), Party.Vices.NONE);
        var report = new CourtCommand.Report(sim.id, "It breaks P3.");
        reporter.act(
                world.account(reporter.identity),
                CourtCommand.lock(
                        sim.court(), CourtCommand.Claim.PURPOSE, Amount.ofTokens(21), world.nowMillis(), report));
        sim.pass(LAW.get(Parameter.REPORT_TIME) + 60_000);
        ProcessId trial = Tables.at(
                        world.read(sim.court(), CourtState.Founded.class)
                                .orElseThrow()
                                .trials(),
                        1L)
                .trial();
        Supplier<TrialState.Opened> state =
                () -> world.read(trial, TrialState.Opened.class).orElseThrow();
        if (vote != JurySeat.SILENT) {
            juror.act(trial, JuryDuty.commit(JUROR, trial, state.get(), vote));
            juror.act(trial, JuryDuty.reveal(JUROR, trial, state.get()).orElseThrow());
        }
        sim.pass(Duration.ofDays(10).toMillis());
        assertThat(state.get().ruling()).isEqualTo(Math.max(0, vote));
        sim.close().pass(60_000);
        return new Trial(sim.gain(sim.owner), sim.gain(reporter), sim.gain(juror));
    }

    /** Validator 3 has less than a third of the stake, so the others can go on without it. */
    private void validators() {
        long stake = 2L * random.nextInt(500, 1_000);
        long fees = random.nextInt(1, 100);
        double honest = validate(fees, checkpoint -> true, false, stake);
        long awake = random.nextLong(1 << (PERIODS * CHECKPOINTS - 1));
        gains.put(
                "a validator that is often silent",
                validate(fees, checkpoint -> (awake >> checkpoint & 1) == 1, false, stake) - honest);
        gains.put(
                "a validator that wakes for payouts",
                validate(fees, checkpoint -> checkpoint % CHECKPOINTS == CHECKPOINTS - 1, false, stake) - honest);
        gains.put(
                "a validator with two seats", validate(fees, checkpoint -> true, false, stake / 2, stake / 2) - honest);
        gains.put("a validator that pays the fees", validate(fees, checkpoint -> true, true, stake));
    }

    /** The gain of the party that has these seats, beside three other validators. */
    private double validate(long fees, IntPredicate attends, boolean pays, long... seats) {
        long[] stakes = LongStream.concat(LongStream.of(1_500, 1_500, 1_500), LongStream.of(seats))
                .toArray();
        var network = new ScriptedValidators(seed, KnownVersions.latest(), stakes);
        int[] all = IntStream.range(0, stakes.length).toArray();
        network.payday(all);
        for (int checkpoint = 0; checkpoint < PERIODS * CHECKPOINTS; checkpoint++) {
            int[] awake = attends.test(checkpoint) ? all : Arrays.copyOf(all, 3);
            if (checkpoint % CHECKPOINTS == CHECKPOINTS - 1) {
                network.collect(pays ? network.party(3) : network.buyer, fees);
                network.payday(awake);
            } else {
                network.checkpoint(awake);
                network.beacon(awake);
            }
        }
        return IntStream.range(3, stakes.length).mapToDouble(network::gain).sum();
    }
}
