package computer.autonet.app.demo;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Recount;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.governance.CitedSummary;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.RollBook;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code demo --governance}: members of an organisation change the law of the network, which the next round of training obeys, a
 * coup is stopped by the constitution, a
 * circle of people pays only what enough of them have signed, three organisations solve a problem together, and judges look at a
 * text. Language models sum up and judge where there are any.
 */
final class GovernanceDemo {
    private static final long NOTICE_MILLIS = 20_000;
    private static final long LOOK_MILLIS = 250;
    private static final long PATIENCE_MILLIS = 60_000;
    private static final Amount FUND = Amount.ofTokens(200);
    private static final Amount FORMER_STAKE = Amount.ofTokens(50);
    private static final List<String> PEOPLE = List.of("ann", "ben", "cem", "dana", "eve");

    private final Map<String, Ed25519Key> keys = new LinkedHashMap<>();
    private final long seed;
    private final DemoParticipants cast;
    private final Genesis genesis;
    private final Path folder;
    private final Trainer trainer;
    private final List<LanguageModel> models;
    private final Duration voting;
    private final Screen screen;

    /** @param voting how long the assembly's vote is open, which does not end early */
    GovernanceDemo(
            long seed, Path folder, Trainer trainer, List<LanguageModel> models, Duration voting, Screen screen) {
        List<String> all = new ArrayList<>(PEOPLE);
        all.add("agent");
        this.seed = seed;
        this.voting = voting;
        this.cast = OneRound.cast(seed);
        SortedMap<Identity, Amount> allocations = cast.allocations();
        for (String name : all) {
            Ed25519Key key = Ed25519Key.ofSeed(
                    Hash.digest("autonet/demo/governance/" + seed + "/" + name).toArray());
            keys.put(name, key);
            allocations.put(key.identity(), Amount.ofTokens(2_000));
        }
        Identity founder = Tables.at(keys, "ann").identity();
        this.genesis = new Genesis(
                "governance",
                KnownVersions.latest().with(Parameter.ENACTMENT_NOTICE, NOTICE_MILLIS),
                1,
                allocations,
                Tables.empty(),
                founder,
                List.of(founder));
        this.folder = folder;
        this.trainer = trainer;
        this.models = List.copyOf(models);
        this.screen = screen;
    }

    /** What became of a proposal, by the program's own count and by that of an outsider. */
    record Row(String organisation, String title, String support, String against, String outcome, boolean recounted) {}

    /**
     * The first round under the new law.
     *
     * @param solverStake what it asks of solvers
     * @param accuracy of the model that they trained
     */
    record Obeyed(String solverStake, double accuracy) {}

    /** @param summary what a language model made of the discussion; empty without one */
    record Result(
            List<Row> proposals,
            List<String> summary,
            Obeyed obeyed,
            SharedProblem.Result digits,
            JudgedText.Result text,
            String log,
            boolean holds) {}

    Result run() throws InterruptedException {
        try (Node node = Node.start(NodeConfig.embedded(folder, 0), genesis, trainer)) {
            var people = new Citizens(keys, genesis, node, screen);
            ProcessId assembly = assembly(people);
            ProcessId law = changeLaw(people, assembly);
            List<String> summary = sumUp(people, law);
            ProcessId rent = circle(people);
            var committee = new BeaconMakers(people);
            committee.enrol();
            SharedProblem.Result solved = new SharedProblem(people, committee).solve();
            JudgedText.Result text = new JudgedText(people, committee, models, folder).judge();
            String stake = obey(people);
            double accuracy =
                    new ObeyedRound(people, committee, new OneRound(node, cast, folder, seed)).train(FORMER_STAKE);
            return finish(
                    people,
                    Map.of(law, "assembly", rent, "circle"),
                    summary,
                    new Obeyed(stake, accuracy),
                    solved,
                    text);
        }
    }

    // What happens

    private ProcessId assembly(Citizens people) throws InterruptedException {
        people.say("An organisation whose votes are weighted by locked ATN.");
        var deposit = new Deposit(Asset.ATN, Amount.ofTokens(10));
        ProcessId dao = people.found(
                "ann",
                "assembly",
                Citizens.charter(
                        new Electorate.Stakers(deposit),
                        new Procedure.Vote(2_000, voting.toMillis(), 1_000, 200_000, 500_001, true, false)),
                List.of(),
                FUND);
        long now = Citizens.await(people.node().client().network()).nowMillis();
        for (int i = 0; i < PEOPLE.size(); i++) {
            String name = PEOPLE.get(i);
            people.act(
                    name,
                    people.account(name),
                    DaoCommand.Join.lock(dao, deposit, Amount.ofTokens(100 + 50L * i), now));
        }
        // The accounts have the locks, and tell the organisation by themselves.
        people.until(dao, DaoState.Founded.class, founded -> founded.members().size() == PEOPLE.size());
        people.act(
                "dana",
                dao,
                new DaoCommand.Delegate(
                        "", Optional.of(new Delegation(people.who("cem"), Law.WHOLE, now + 86_400_000, 1))));
        people.say("    5 members; dana delegates her vote to cem");
        people.act(
                "ann",
                people.constitution(),
                new ConstitutionCommand.ProposeAmendment(
                        "Governor",
                        "The assembly may change the law.",
                        "",
                        Tables.empty(),
                        Optional.of(dao),
                        Optional.empty()));
        people.act("ann", people.constitution(), new ConstitutionCommand.GiveOpinion(1, true, ""));
        people.say("    the guardians let it change the protocol parameters");
        return dao;
    }

    private static Measure.ChangeLaw law(Parameter parameter, long value) {
        return new Measure.ChangeLaw(Tables.with(Tables.empty(), parameter.label(), value));
    }

    private ProcessId changeLaw(Citizens people, ProcessId dao) throws InterruptedException {
        people.say("");
        people.say("Eve proposes that half of the guardians are enough to change the constitution:");
        people.say("    %s", people.refusal("eve", dao, Citizens.proposal("Coup", law(Parameter.ADOPTION, 510_000))));
        people.say("");
        people.say("Ben proposes that solvers stake 60 ATN instead of 50, and 20 ATN for his work on that:");
        var pay =
                new Measure.Pay(Asset.ATN, List.of(new Payment(people.who("ben").address(), Amount.ofTokens(20))));
        ProcessId proposal = people.act(
                        "ben", dao, Citizens.proposal("Dearer seats", law(Parameter.SOLVER_STAKE, 60_000_000), pay))
                .created()
                .get(0);
        ProposalState.Put put = people.until(proposal, ProposalState.Put.class);
        RollBook book = Citizens.await(RollBook.read(people.node().client(), put.motion()));
        say(people, "eve", proposal, "Newcomers have less.", book);
        say(people, "cem", proposal, "Whoever risks 60 ATN thinks before he cheats.", book);
        people.until(proposal, ProposalState.Voting.class);
        people.vote("ben", proposal, 1);
        people.vote("cem", proposal, 1);
        people.vote("eve", proposal, 0);
        ProposalState.Closed closed = people.until(proposal, ProposalState.Closed.class);
        people.say(
                "    %s; the new parameter and the payment took effect together",
                closed.ending().name().toLowerCase(Locale.ROOT));
        return proposal;
    }

    private static void say(Citizens people, String name, ProcessId proposal, String remark, RollBook book) {
        people.act(
                name,
                proposal,
                new ProposalCommand.Post(remark, 0, book.entry(people.who(name)).orElseThrow(), Remark.Side.NEITHER));
        people.say("    %-5s says: %s", name, remark);
    }

    /** For those who were not there. It changes nothing: it is not even sent to the network. */
    private List<String> sumUp(Citizens people, ProcessId proposal) {
        if (models.isEmpty()) {
            people.say("    no language model is configured (--judge), so the discussion is not summarised");
            return List.of();
        }
        LanguageModel first = models.get(0);
        var put = (ProposalState.Put) people.state(proposal);
        var remarks = new TreeMap<Long, String>();
        put.remarks().forEach((number, remark) -> remarks.put(number, remark.text()));
        try {
            CitedSummary summary = CitedSummary.of(first.writer(), put.motion().title(), remarks);
            List<String> sentences = summary.sentences().stream()
                    .map(sentence -> sentence.text() + " " + sentence.remarks())
                    .toList();
            people.say(
                    "    %s summarises the discussion; %d sentences without a source are left out",
                    first.judge().model(), summary.dropped());
            sentences.forEach(sentence -> people.say("      %s", sentence));
            return sentences;
        } catch (JudgeException e) {
            people.say("    the discussion was not summarised: %s", String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private ProcessId circle(Citizens people) throws InterruptedException {
        people.say("");
        people.say("A 3-of-5 multisig of the same people:");
        ProcessId dao = people.found(
                "ann",
                "circle",
                Citizens.charter(new Electorate.Named(), new Procedure.Signatures(3, 60_000)),
                PEOPLE.stream().map(people::who).toList(),
                FUND);
        var pay = new Measure.Pay(
                Asset.ATN, List.of(new Payment(people.who("agent").address(), Amount.ofTokens(30))));
        ProcessId proposal = people.act("cem", dao, Citizens.proposal("Pay the agent", pay))
                .created()
                .get(0);
        people.until(proposal, ProposalState.Voting.class);
        people.vote("ann", proposal, 1);
        people.vote("ben", proposal, 1);
        RollBook book = Citizens.await(
                RollBook.read(people.node().client(), ((ProposalState.Put) people.state(proposal)).motion()));
        people.say(
                "    agent signs with ann's membership proof: %s",
                people.refusal(
                        "agent",
                        proposal,
                        new ProposalCommand.Vote(
                                List.of(1), book.entry(people.who("ann")).orElseThrow())));
        people.vote("dana", proposal, 1);
        people.until(proposal, ProposalState.Closed.class);
        people.say("    done with the third signature");
        return proposal;
    }

    /** The law is in force one notice after its adoption. */
    private String obey(Citizens people) throws InterruptedException {
        people.say("");
        people.say(
                "The new parameter takes effect after a notice of %d s, and applies to the next round:",
                NOTICE_MILLIS / 1_000);
        long end = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
        while (System.nanoTime() < end) {
            Law now = Citizens.await(people.node().client().law());
            if (now.get(Parameter.SOLVER_STAKE) == 60_000_000) {
                String stake = Parameter.SOLVER_STAKE.write(now.get(Parameter.SOLVER_STAKE));
                people.say("    solvers stake %s", stake);
                return stake;
            }
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException("the law did not change in " + PATIENCE_MILLIS / 1_000 + " s");
    }

    private Result finish(
            Citizens people,
            Map<ProcessId, String> proposals,
            List<String> summary,
            Obeyed obeyed,
            SharedProblem.Result solved,
            JudgedText.Result text) {
        Path export = folder.resolve("export");
        new Exporter(GatewayLogSource.of(people.node().api()), note -> {}).write(export);
        AuditReport verdict = new Verifier(new ExportFolder(export)).verify();
        List<Recount.Result> recounted = Recount.of(new ExportFolder(export));
        List<Row> rows = proposals.entrySet().stream()
                .map(entry -> row(entry.getValue(), (ProposalState.Closed) people.state(entry.getKey()), recounted))
                .sorted(Comparator.comparing(Row::organisation))
                .toList();
        return new Result(
                rows,
                summary,
                obeyed,
                solved,
                text,
                export.toString(),
                verdict.holds() && rows.stream().allMatch(Row::recounted));
    }

    private static Row row(String organisation, ProposalState.Closed closed, List<Recount.Result> recounted) {
        boolean locks = closed.motion().charter().electorate().locks().isPresent();
        return new Row(
                organisation,
                closed.motion().title(),
                told(closed.count().support(), locks),
                told(closed.count().against(), locks),
                closed.ending().name().toLowerCase(Locale.ROOT),
                recounted.stream().anyMatch(result -> result.motion().equals(closed.motion()) && result.agrees()));
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }

    private static String told(Amount weight, boolean locks) {
        return locks ? weight + " ATN" : weight.units().toString();
    }

    private void say(String format, Object... values) {
        screen.line(format, values);
    }

    void print(Result result) {
        say("");
        say("%-12s %-14s %9s %9s  %-8s %s", "organisation", "proposal", "for", "against", "outcome", "recounted");
        for (Row row : result.proposals()) {
            say(
                    "%-12s %-14s %9s %9s  %-8s %s",
                    row.organisation(),
                    row.title(),
                    row.support(),
                    row.against(),
                    row.outcome(),
                    row.recounted() ? "the same" : "OTHERWISE");
        }
        say("");
        say(
                "sums of one part classify %s of unseen digits correctly, those of all parts %s",
                String.join(
                        ", ",
                        result.digits().parts().stream()
                                .map(GovernanceDemo::percent)
                                .toList()),
                percent(result.digits().together()));
        say(
                "text '%s' was judged by %s: %s",
                result.text().title(), result.text().judges(), result.text().verdict());
        say(
                "log  replayed and found %s: %s verify %s",
                result.holds() ? "right" : "WRONG", Program.called(), Program.word(result.log()));
    }
}
