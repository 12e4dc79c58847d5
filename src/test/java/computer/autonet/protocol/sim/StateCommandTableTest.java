package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.OwnersAct;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Turn;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.People;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every command has an answer in every state, in the tables of docs/spec, and the tables say what happens. */
class StateCommandTableTest {
    private static final int SEEDS = 12;

    private static final int DEBATES = 3;

    /** Of one message and of one state of a process. */
    private static final int SAMPLES = 3;

    private static final List<World> PLAYED = new ArrayList<>();

    /** The networks of these seeds at their end. */
    private static List<World> played() {
        for (int seed = PLAYED.size() + 1; seed <= SEEDS; seed++) {
            var scenario = new Scenario(seed);
            scenario.run();
            PLAYED.add(scenario.world());
            if (PLAYED.size() == SEEDS) {
                PLAYED.addAll(debated());
                PLAYED.add(ChallengeCourt.played());
                PLAYED.add(ReportedWorkshop.played());
                PLAYED.add(SimulatedBounty.played());
                PLAYED.add(ScriptedProject.played());
                PLAYED.add(ForcedErrorsTest.allStamping(false, 2).world);
            }
        }
        return PLAYED;
    }

    /** Those in which organisations and courts decide. */
    private static List<World> debated() {
        var puzzles = new Puzzles(1);
        puzzles.run();
        Stream<World> debates = IntStream.rangeClosed(1, DEBATES).boxed().flatMap(seed -> {
            var debate = new Debate(seed);
            debate.run();
            var suits = new Lawsuits(seed);
            suits.run();
            return Stream.of(debate.world(), suits.world());
        });
        return Stream.concat(
                        Stream.of(puzzles.world(), JudgedProposalsTest.played(), RevocationSimulationTest.played()),
                        debates)
                .toList();
    }

    @AfterAll
    static void forget() {
        PLAYED.clear();
    }

    private static List<String> states(Kind kind) {
        if (kind == Kind.PROJECT) {
            var all = new ArrayList<>(names(Stage.class));
            all.add("Unfounded");
            return all;
        }
        if (kind == TrialRules.KIND) {
            var all = new ArrayList<>(
                    Arrays.stream(TrialState.Stage.values()).map(Enum::name).toList());
            all.add("Unopened");
            return all;
        }
        Class<?> first = KindCodec.of(kind)
                .kernel(People.GENESIS, new ConstitutionGuard())
                .initial(ProcessId.owned(kind, People.GENESIS.networkId(), People.GENESIS.networkId()))
                .domain()
                .getClass();
        return Arrays.stream(first.getInterfaces())
                .filter(Class::isSealed)
                .findFirst()
                .map(StateCommandTableTest::names)
                .orElseGet(() -> List.of(first.getSimpleName()));
    }

    private static List<String> names(Class<?> sealed) {
        return Arrays.stream(sealed.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .toList();
    }

    /** Cell by "command/state". */
    private static Map<String, String> table(Kind kind) throws IOException {
        return table(kind, 2);
    }

    /** Cell by "command/column", from a column on. */
    private static Map<String, String> table(Kind kind, int first) throws IOException {
        var cells = new TreeMap<String, String>();
        List<String> header = List.of();
        for (String line : Files.readAllLines(Path.of("docs/spec/" + kind.label() + ".md"))) {
            if (!line.startsWith("|")) {
                header = List.of();
                continue;
            }
            List<String> row = Arrays.stream(line.substring(1).split("\\|"))
                    .map(String::trim)
                    .toList();
            if (row.get(0).equals("command")) {
                header = row;
            } else if (!header.isEmpty() && !row.get(0).startsWith("-") && row.size() == header.size()) {
                for (int i = first; i < row.size(); i++) {
                    cells.put(row.get(0) + "/" + header.get(i), row.get(i));
                }
            }
        }
        return cells;
    }

    /** The kinds of process that the column "from" names, as in {@code `project` or `dao` of the lock}; none if somebody signs. */
    private static Set<String> senders(Kind kind, String command) throws IOException {
        Matcher first = Pattern.compile("^(?:`[a-z]+`(?:, | or )?)+")
                .matcher(table(kind, 1).getOrDefault(command + "/from", ""));
        return Pattern.compile("`([a-z]+)`")
                .matcher(first.find() ? first.group() : "")
                .results()
                .map(named -> named.group(1))
                .collect(Collectors.toSet());
    }

    @Test
    void theColumnFromNamesAProcessWhereTheTypeIsNoAct() throws IOException {
        for (Kind kind : Gibberish.KINDS) {
            for (Class<?> command : Gibberish.commands(kind)) {
                assertThat(senders(kind, command.getSimpleName()).isEmpty())
                        .as(
                                "%s of a %s is signed, or comes from a process whose kind stands first and in `quotes`",
                                command.getSimpleName(), kind)
                        .isEqualTo(Act.class.isAssignableFrom(command));
            }
        }
    }

    @Test
    @Tag("integration")
    @Tag("computing")
    void theColumnFromNamesWhoSentWhatTheRulesAccepted() throws IOException {
        var seen = new TreeMap<String, Set<String>>();
        for (World world : played()) {
            for (Host<?, ?, ?> host : world.all()) {
                host.replay((state, draft) -> {
                    if (draft.input() instanceof Input.FromProcess from
                            && !command(from).isEmpty()
                            // A process may ask for it as a signer may, and the column names the signer.
                            && !(from.payload().command() instanceof OwnersAct)
                            && draft.bounced().isEmpty()) {
                        seen.computeIfAbsent(host.id.kind().label() + " " + command(from), any -> new TreeSet<>())
                                .add(from.source().kind().label());
                    }
                });
            }
        }
        assertThat(seen).hasSizeGreaterThan(10);
        for (Map.Entry<String, Set<String>> sent : seen.entrySet()) {
            String[] asked = sent.getKey().split(" ", -1);
            assertThat(senders(Kind.ofLabel(asked[0]), asked[1]))
                    .as(sent.getKey())
                    .containsAll(sent.getValue());
        }
    }

    @Test
    void everyStateAnswersEveryCommand() throws IOException {
        for (Kind kind : Gibberish.KINDS) {
            var cells = table(kind);
            var pairs = new ArrayList<String>();
            for (Class<?> command : Gibberish.commands(kind)) {
                states(kind).forEach(state -> pairs.add(command.getSimpleName() + "/" + state));
            }
            assertThat(cells.keySet()).as("table of %s", kind).containsExactlyInAnyOrderElementsOf(pairs);
            for (String cell : cells.values()) {
                assertThat(cell.equals("acts")
                                || Arrays.stream(Code.values())
                                        .anyMatch(code -> code.name().equals(cell)))
                        .as("'%s' is 'acts' or a code", cell)
                        .isTrue();
            }
        }
    }

    @Test
    @Tag("integration")
    @Tag("computing")
    void whatIsAcceptedInALogActsInTheTable() throws IOException {
        var seen = new TreeSet<String>();
        for (World world : played()) {
            for (Host<?, ?, ?> host : world.all()) {
                var cells = table(host.id.kind());
                host.replay((state, draft) -> {
                    String command = command(draft.input());
                    if (!command.isEmpty() && draft.bounced().isEmpty()) {
                        String pair = command + "/" + phase(state);
                        assertThat(cells.get(pair)).as("%s was accepted", pair).isEqualTo("acts");
                        seen.add(pair);
                    }
                });
            }
        }
        assertThat(seen).as("the simulation reaches most of the tables").hasSizeGreaterThan(35);
    }

    /** Each message of a log is put to the other states that its process had, from the one who sent it. */
    @Test
    @Tag("integration")
    @Tag("computing")
    void whatTheTablesRefuseIsRefusedWithThatCode() throws IOException {
        var refusing = new TreeSet<String>();
        for (Kind kind : Gibberish.KINDS) {
            table(kind).forEach((pair, cell) -> {
                if (!cell.equals("acts")) {
                    refusing.add(kind + " " + pair);
                }
            });
        }
        assertThat(refusing).as("cells that refuse").isNotEmpty();
        for (World world : played()) {
            askAll(world, refusing);
        }
        for (World world : played()) {
            askOthers(List.of(world), refusing);
        }
        askOthers(played(), refusing);
        // Some stages are so short that few networks have them in the log of a process with the message in question.
        for (long seed = SEEDS + 1; seed <= 5 * SEEDS && !refusing.isEmpty(); seed++) {
            var scenario = new Scenario(seed);
            scenario.run();
            askAll(scenario.world(), refusing);
            // Only the last three played networks have a bounty, checkers and forced errors.
            askOthers(
                    List.of(
                            scenario.world(),
                            PLAYED.get(PLAYED.size() - 3),
                            PLAYED.get(PLAYED.size() - 2),
                            PLAYED.get(PLAYED.size() - 1)),
                    refusing);
        }
        assertThat(refusing)
                .as("cells that were not put to the rules: let Scenario play networks that reach them")
                .isEmpty();
    }

    /**
     * Some messages end a process, which has no later state to put them to: those of others are, and whoever sent them must not
     * matter for the answer.
     */
    private static void askOthers(List<World> worlds, Set<String> refusing) throws IOException {
        if (refusing.isEmpty()) {
            return;
        }
        var messages = new TreeMap<String, List<Input>>();
        List<Host<?, ?, ?>> hosts = new ArrayList<>();
        worlds.forEach(world -> hosts.addAll(world.all()));
        for (Host<?, ?, ?> host : hosts) {
            host.replay((state, draft) -> keep(messages, host.id.kind() + " " + command(draft.input()), draft.input()));
        }
        for (Host<?, ?, ?> host : hosts) {
            askOthers(host, messages, table(host.id.kind()), refusing);
        }
    }

    private static <S, C extends Command, E extends Event> void askOthers(
            Host<S, C, E> host, Map<String, List<Input>> messages, Map<String, String> cells, Set<String> refusing) {
        Consumer<ProcessState<S>> ask = state -> {
            for (String cell : List.copyOf(refusing)) {
                String[] names = cell.split("[ /]", -1);
                if (names[0].equals(host.id.kind().label()) && names[2].equals(phase(state))) {
                    for (Input input : messages.getOrDefault(names[0] + " " + names[1], List.of())) {
                        Outcome outcome = host.decide(state, again(input, state), state.timestampMillis());
                        if (refusal(outcome)
                                .filter(refusal -> refusal.code().name().equals(cells.get(names[1] + "/" + names[2])))
                                .isPresent()) {
                            refusing.remove(cell);
                        }
                    }
                }
            }
        };
        host.replay((state, draft) -> ask.accept(state));
        // No entry may follow the state in which a process ends.
        ask.accept(host.state());
    }

    private static void askAll(World world, Set<String> refusing) throws IOException {
        var asked = new TreeSet<String>();
        for (Host<?, ?, ?> host : world.all()) {
            askEveryState(host, table(host.id.kind()), asked);
        }
        refusing.removeAll(asked);
    }

    private static <S, C extends Command, E extends Event> void askEveryState(
            Host<S, C, E> host, Map<String, String> cells, Set<String> asked) {
        var states = new TreeMap<String, List<ProcessState<S>>>();
        var messages = new TreeMap<String, List<Input>>();
        host.replay((state, draft) -> {
            keep(states, phase(state), state);
            keep(messages, command(draft.input()), draft.input());
        });
        keep(states, phase(host.state()), host.state());
        messages.remove("");
        messages.forEach((command, inputs) -> states.forEach((phase, had) -> {
            String pair = command + "/" + phase;
            for (ProcessState<S> state : cells.get(pair).equals("acts") ? List.<ProcessState<S>>of() : had) {
                for (Input input : inputs) {
                    Outcome outcome = host.decide(state, again(input, state), state.timestampMillis());
                    if (!(outcome instanceof Outcome.TickFirst)) {
                        assertThat(refusal(outcome))
                                .as("%s of %s to %s", pair, host.id, input)
                                .map(refusal -> refusal.code().name())
                                .contains(cells.get(pair));
                        asked.add(host.id.kind() + " " + pair);
                    }
                }
            }
        }));
    }

    private static <T> void keep(Map<String, List<T>> samples, String name, T sample) {
        List<T> kept = samples.computeIfAbsent(name, n -> new ArrayList<>());
        if (kept.size() < SAMPLES) {
            kept.add(sample);
        }
    }

    /** The same act of the same sender, as a message that the state expects next. */
    private static Input again(Input input, ProcessState<?> state) {
        if (input instanceof Input.Signed signed) {
            return new Input.Signed(
                    Hash.digest(signed.id() + " again"),
                    signed.sender(),
                    Optional.of(new Turn(Kernel.lastNonce(state, signed.sender()) + 1, state.timestampMillis() + 1)),
                    signed.command(),
                    signed.raw());
        }
        var from = (Input.FromProcess) input;
        long sequence = state.received().getOrDefault(from.source(), 0L) + 1;
        return new Input.FromProcess(
                from.source(),
                from.slot(),
                from.index(),
                state.timestampMillis(),
                from.entryHash(),
                sequence,
                from.payload());
    }

    private static Optional<Refusal> refusal(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return Optional.of(refused.refusal());
        }
        return outcome instanceof Outcome.Record record ? record.draft().bounced() : Optional.empty();
    }

    private static String command(Input input) {
        if (input instanceof Input.Signed signed) {
            return signed.command().getClass().getSimpleName();
        }
        return input instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask
                ? ask.command().getClass().getSimpleName()
                : "";
    }

    private static String phase(ProcessState<?> process) {
        Object state = process.domain();
        return state instanceof ProjectState.Founded founded
                ? founded.stage().getClass().getSimpleName()
                : state instanceof TrialState.Opened trial
                        ? trial.stage().name()
                        : state.getClass().getSimpleName();
    }
}
