package computer.autonet.protocol.sim;

import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One seed: parties of every role, two projects, faults for a while and then none, and what must hold at the end. */
final class Scenario {
    record Trade(int arrived, int returned, int swept) {
        Trade plus(Trade other) {
            return new Trade(arrived + other.arrived, returned + other.returned, swept + other.swept);
        }
    }

    private static final long FAULTS_MILLIS = 40_000;
    private static final long END_MILLIS = 3_600_000;

    private final World world;
    private final List<Party> parties = new ArrayList<>();
    private final Party owner;
    private final Vandal vandal;
    private final Set<ProcessId> projects = new TreeSet<>();
    private final int wantedProjects;
    private boolean calm;
    private int seen;

    Scenario(long seed) {
        var identities = new ArrayList<Identity>();
        for (int i = 0; i < 14; i++) {
            identities.add(new Identity(Hash.digest("party " + i)));
        }
        boolean peaceful = seed % 10 == 0;
        this.world = new World(
                seed,
                identities,
                Amount.ofTokens(10_000),
                identities.subList(0, 3),
                peaceful ? World.Faults.NONE : World.Faults.MANY);
        for (int i = 0; i < identities.size(); i++) {
            parties.add(new Party(world, identities.get(i), peaceful ? Party.Vices.NONE : vices()));
        }
        this.owner = parties.get(0);
        this.vandal = new Vandal(world, parties.get(13), identities);
        this.wantedProjects = 1 + world.random.nextInt(2);
    }

    private Party.Vices vices() {
        return switch (world.random.nextInt(4)) {
            case 0 -> new Party.Vices(8, 0, 0, 0);
            case 1 -> new Party.Vices(3, 15, 30, 1);
            case 2 -> new Party.Vices(25, 5, 50, 1);
            default -> Party.Vices.NONE;
        };
    }

    World world() {
        return world;
    }

    void run() {
        found();
        for (Party party : parties) {
            everySoOften(() -> party.play(projects));
        }
        // Coordinators are also the network's committee.
        for (int i = 7; i <= 10; i++) {
            Party member = parties.get(i);
            boolean always = i == 7;
            everySoOften(() -> member.sit(always));
        }
        everySoOften(this::hold);
        everySoOften(this::govern);
        everySoOften(this::trade);
        everySoOften(this::trade);
        everySoOften(() -> {
            if (!calm) {
                vandal.play(projects);
                parties.get(world.random.nextInt(parties.size())).repeatSomething();
            }
        });
        long start = world.nowMillis();
        while (world.step(start + FAULTS_MILLIS)) {
            // every step checks its invariants
        }
        calm = true;
        world.calm();
        while (!isOver()) {
            if (world.nowMillis() > start + END_MILLIS) {
                throw new AssertionError("an attempt does not end: " + stages());
            }
            long next = world.nowMillis() + 500;
            while (world.step(next)) {
                // every step checks its invariants
            }
        }
        afterwards();
    }

    /** Somebody sends something other than ATN to somebody, or to a project, which has no use for it. */
    private void trade() {
        if (calm) {
            return;
        }
        Party from = parties.get(world.random.nextInt(parties.size()));
        List<ProcessId> all = List.copyOf(projects);
        Hash to = all.isEmpty() || world.chance(50)
                ? parties.get(world.random.nextInt(parties.size())).identity.address()
                : all.get(world.random.nextInt(all.size())).hash();
        Asset asset = world.chance(50) ? World.GOLD : World.SILVER;
        // Sometimes all that anybody has, so that balances come to nothing and are refused.
        Amount amount = Amount.ofTokens(world.chance(10) ? 10_000 : 1 + world.random.nextInt(100));
        ProcessId account = world.account(from.identity);
        // ACC-22
        boolean met = world.host(account).state().sent().containsKey(world.owned(Kind.ACCOUNT, to));
        from.act(
                account,
                met
                        ? new AccountCommand.Transfer(to, amount, asset)
                        : new AccountCommand.Transfer(to, Amount.ofTokens(1)));
    }

    private void everySoOften(Runnable action) {
        world.after(30 + world.random.nextLong(470), () -> {
            action.run();
            everySoOften(action);
        });
    }

    // What the owner and the participants want before rounds can begin

    private ProjectTerms terms() {
        int truths = world.chance(30) ? 1 : 3;
        return new ProjectTerms(
                "simulated",
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 10_000, 32),
                BlobId.of(new byte[] {1}),
                1 + world.random.nextInt(3),
                Amount.ofTokens(50).plus(new Amount(BigInteger.valueOf(world.random.nextInt(1_000)))),
                1 + world.random.nextInt(3),
                3,
                truths,
                truths == 1 ? List.of(parties.get(1).identity, parties.get(2).identity) : List.of(),
                1 + world.random.nextInt(3),
                new PhaseTimes(2_000, 2_000, 1_500, 2_500, 2_000, 2_000),
                false,
                world.chance(30) ? 1 : 0,
                333_333L + 111_111L * truths,
                0,
                Optional.empty(),
                Optional.empty());
    }

    private void found() {
        for (int i = 0; i < 13; i++) {
            int index = i;
            world.after(world.random.nextLong(3_000), () -> prepare(parties.get(index), index));
        }
    }

    /** 0 owns; 1, 2, 3 and 12 propose (2 and 3 solve too); 3 to 6 solve; 7 to 11 coordinate; 11 and 12 aggregate. */
    private void prepare(Party party, int index) {
        List<ProcessId> all = List.copyOf(projects);
        if (!all.isEmpty() && all.size() >= wantedProjects) {
            if (index >= 2 && index <= 6) {
                party.act(
                        world.owned(Kind.SOLVER, party.identity.address()),
                        new SolverCommand.Declare(1 + world.random.nextInt(2), all));
            }
            if (index >= 7 && index <= 11) {
                party.act(world.owned(Kind.COORDINATOR, party.identity.address()), new CoordinatorCommand.Enlist(all));
            }
            for (ProcessId project : all) {
                for (Role role : roles(index)) {
                    if (lacks(party, project, role)) {
                        Amount stake = Law.FIRST.minimumStake(role).plus(Amount.ofTokens(world.random.nextInt(100)));
                        party.join(project, role, stake);
                    }
                }
            }
        }
        if (!calm) {
            world.after(100 + world.random.nextLong(1_500), () -> prepare(party, index));
        }
    }

    private boolean lacks(Party party, ProcessId project, Role role) {
        return world.read(world.account(party.identity), AccountState.class).stream()
                .flatMap(account -> account.locks().values().stream())
                .noneMatch(
                        lock -> lock.holder().equals(project) && lock.purpose().equals(role.label()));
    }

    private static List<Role> roles(int index) {
        return switch (index) {
            case 1 -> List.of(Role.PROPOSER);
            case 2 -> List.of(Role.PROPOSER, Role.SOLVER);
            case 3 -> List.of(Role.PROPOSER, Role.SOLVER);
            case 4, 5, 6 -> List.of(Role.SOLVER);
            case 7, 8, 9, 10 -> List.of(Role.COORDINATOR);
            case 11 -> List.of(Role.COORDINATOR, Role.AGGREGATOR);
            case 12 -> List.of(Role.PROPOSER, Role.AGGREGATOR);
            default -> List.of();
        };
    }

    /** The owner founds, funds, resumes and sometimes closes. */
    private void hold() {
        ProcessId account = world.account(owner.identity);
        var journal = world.host(account).journal;
        while (seen < journal.size()) {
            for (Event event : journal.get(seen++).draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    projects.add(created.process());
                }
            }
        }
        if (projects.size() < wantedProjects) {
            // Enough for the first round, or money that comes later by itself.
            Amount funds = world.chance(50) ? Amount.ofTokens(60) : Amount.ZERO;
            var founding = new ProjectCommand.Found(owner.identity, terms());
            owner.act(account, new AccountCommand.Create(founding, funds, Asset.ATN));
        } else if (!calm) {
            for (ProcessId project : projects) {
                var state = world.read(project, ProjectState.Founded.class);
                if (world.chance(20)) {
                    owner.act(account, new AccountCommand.Transfer(project.hash(), Amount.ofTokens(60)));
                } else if (state.isPresent() && state.get().stage() instanceof Stage.Running && world.chance(20)) {
                    keep(project);
                } else if (state.isPresent() && state.get().stage() instanceof Stage.Paused) {
                    owner.act(project, world.chance(50) ? new ProjectCommand.Close() : new ProjectCommand.Resume());
                }
            }
        }
    }

    /** The escrow pays for a blob that nobody keeps, or no longer. */
    private void keep(ProcessId project) {
        List<ProcessId> agreements = world.hosts.keySet().stream()
                .filter(process -> process.kind().equals(AgreementRules.KIND))
                .toList();
        owner.act(
                project,
                agreements.isEmpty() || world.chance(50)
                        ? new ProjectCommand.Keep(new AgreementTerms(
                                List.of(new KeptBlob(Hash.digest("model"), 1, List.of())),
                                2,
                                Amount.ofTokens(1),
                                Amount.ofTokens(1),
                                2,
                                2_000,
                                1,
                                1_000))
                        : new ProjectCommand.EndKeeping(agreements.get(world.random.nextInt(agreements.size()))));
    }

    /** The law changes while rounds go on. */
    private void govern() {
        if (calm) {
            return;
        }
        if (world.chance(8)) {
            var changes = new TreeMap<String, Long>();
            changes.put("solver-stake", 50_000_000L + world.random.nextInt(5) * 1_000_000L);
            changes.put("solver-pay", 500_000L + world.random.nextInt(10) * 10_000L);
            changes.put("committees", 1L + world.random.nextInt(2));
            changes.put("tick-grace", 2_000L + world.random.nextInt(500));
            var amendment =
                    new ConstitutionCommand.ProposeAmendment("a", "b", "", changes, Optional.empty(), Optional.empty());
            Party stranger = parties.get(5);
            if (world.chance(50)) {
                owner.act(world.constitution(), amendment);
            } else {
                stranger.act(
                        world.account(stranger.identity),
                        amendment.paid(world.constitution(), Amount.ofTokens(10), world.nowMillis()));
            }
        }
        world.read(world.constitution(), ConstitutionState.class)
                .ifPresent(state -> state.amendments().forEach((number, amendment) -> {
                    if (amendment.verdict() == ConstitutionState.Verdict.OPEN) {
                        for (Party guardian : parties.subList(0, 3)) {
                            if (!amendment.opinions().containsKey(guardian.identity)) {
                                guardian.act(
                                        world.constitution(), new ConstitutionCommand.GiveOpinion(number, true, ""));
                            }
                        }
                    }
                }));
    }

    /** How many the committee has made. */
    long certificates() {
        return world.all().stream()
                .filter(host -> host.domain() instanceof CommitteeState)
                .mapToLong(host -> ((CommitteeState) host.domain())
                        .certification()
                        .last()
                        .map(last -> last.certificate().number())
                        .orElse(0L))
                .sum();
    }

    /** Attempts that were decided by another law than that of genesis. */
    int underLaterLaws() {
        int count = 0;
        for (Host<?, ?, ?> host : world.all()) {
            for (Stored stored : host.journal) {
                for (Event event : stored.draft().events()) {
                    if (event instanceof ProjectEvent.RoundOpened opened
                            && !opened.law().equals(world.genesis.law())) {
                        count++;
                    }
                }
            }
        }
        return count;
    }

    // The end

    private boolean isOver() {
        return projects.size() >= wantedProjects && new Aftermath(world).isOver(projects);
    }

    private List<String> stages() {
        return world.hosts.values().stream()
                .map(host -> host.domain() instanceof ProjectState.Founded f
                        ? f.stage().toString()
                        : "")
                .filter(stage -> !stage.isEmpty())
                .toList();
    }

    private void afterwards() {
        // Whoever signs anything has locks that nobody was told of; they end at the time that they name.
        new Aftermath(world).check(Set.of(world.account(parties.get(13).identity)));
        parties.forEach(Party::checkReceipts);
    }

    /** How often something other than ATN arrived, came back, and was swept out of an escrow. */
    Trade traded() {
        int arrived = 0;
        int returned = 0;
        int swept = 0;
        for (Host<?, ?, ?> host : world.all()) {
            for (Stored stored : host.journal) {
                Draft draft = stored.draft();
                boolean other = draft.events().stream().anyMatch(Scenario::isOfAnotherAsset);
                if (other && draft.input() instanceof Input.FromProcess from) {
                    if (from.payload() instanceof Payload.Bounce) {
                        returned++;
                    } else if (from.payload().command() instanceof AccountCommand.Sweep) {
                        swept++;
                    } else {
                        arrived++;
                    }
                }
            }
        }
        return new Trade(arrived, returned, swept);
    }

    private static boolean isOfAnotherAsset(Event event) {
        return event instanceof AccountEvent.Credited credited
                        && !credited.asset().isAtn()
                || event instanceof AccountEvent.Sent sent && !sent.asset().isAtn();
    }

    int published() {
        return projects.stream()
                .mapToInt(p -> world.read(p, ProjectState.Founded.class)
                        .orElseThrow()
                        .models()
                        .size())
                .sum();
    }

    int voided() {
        return projects.stream()
                .mapToInt(p -> (int) world.read(p, ProjectState.Founded.class).orElseThrow().summaries().stream()
                        .filter(summary -> summary.voided().isPresent())
                        .count())
                .sum();
    }
}
