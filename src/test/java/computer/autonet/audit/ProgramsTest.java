package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.wasm.Programs;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.MessageCodec;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Assignment;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Run;
import computer.autonet.protocol.program.TrainedModel;
import computer.autonet.testkit.Recounted;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs in Lua, on a network of real kernels, computed by the machine that nodes have. */
class ProgramsTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");
    private static final SigningKey BOB = KernelNetwork.key("bob");
    private static final byte[] LUA = module("/computer/autonet/adapter/wasm/lua-2.wasm");

    /** Little gas, so that a program without an end takes a moment only. */
    private static final Law LAW =
            Law.FIRST.with(Parameter.PROGRAM_GAS, 20_000_000).with(Parameter.PROGRAM_HOURLY_GAS, 1_000_000_000);

    private final KernelNetwork network = new KernelNetwork(List.of(ALICE), LAW);
    private int sent;

    @TempDir
    private Path temp;

    ProgramsTest() {
        network.blobs.put(BlobId.of(LUA), LUA);
    }

    static byte[] module(String name) {
        try (InputStream module = ProgramsTest.class.getResourceAsStream(name)) {
            return module.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException("the module of this build cannot be read", e);
        }
    }

    /** Nobody signs the same twice: that would be the same message. */
    private Bytes item(SigningKey key, Optional<Hash> target, String data, String... tags) {
        List<Tag> all = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1")));
        for (int i = 0; i < tags.length; i += 2) {
            all.add(new Tag(tags[i], tags[i + 1]));
        }
        return DataItem.sign(
                        key,
                        target,
                        Optional.of(Bytes.of(String.format("%032d", ++sent).getBytes(StandardCharsets.US_ASCII))),
                        all,
                        Bytes.of(data.getBytes(StandardCharsets.UTF_8)))
                .raw();
    }

    /** Founds a program whose source runs when it begins. */
    private ProcessId spawn(String source, String... tags) {
        // Of two tags with one name the first counts.
        List<String> all = new ArrayList<>(List.of(tags));
        all.addAll(List.of(
                "Type", "Process", "Module", ProgramState.text(BlobId.of(LUA).hash()), "On-Boot", "Data"));
        Bytes item = item(ALICE, Optional.empty(), source, all.toArray(String[]::new));
        assertThat(network.offer(item)).isInstanceOf(Outcome.Record.class);
        ProcessId program = ((MessageCodec.Accepted) MessageCodec.parse(item)).target(network.genesis.networkId());
        network.settle();
        return program;
    }

    private Outcome send(SigningKey key, ProcessId program, String data, String... tags) {
        Outcome outcome = network.offer(item(key, Optional.of(program.hash()), data, tags));
        network.settle();
        return outcome;
    }

    private ProgramState state(ProcessId program) {
        return network.state(program, ProgramState.class);
    }

    private List<Answer> answers(ProcessId program) {
        return network.log(program).stream()
                .flatMap(entry -> entry.draft().input() instanceof Input.Computed computed
                        ? ((ProgramRequest.Computed) computed.result()).answers().stream()
                        : java.util.stream.Stream.empty())
                .toList();
    }

    private String last(ProcessId program) {
        List<Answer> all = answers(program);
        Answer answer = all.get(all.size() - 1);
        return answer.fault() + new String(answer.reply().toArray(), StandardCharsets.UTF_8);
    }

    private String eval(ProcessId program, String code) {
        assertThat(send(ALICE, program, code, "Action", "Eval")).isInstanceOf(Outcome.Record.class);
        return last(program);
    }

    private Optional<Finding> problem() {
        Path folder = temp.resolve("export");
        new Exporter(network, line -> {}).write(folder);
        return new Verifier(new ExportFolder(folder)).verify().problem();
    }

    @Test
    void prog01Prog03AProgramAnswersInOrderAndAnAuditComputesItAgain() {
        ProcessId program =
                spawn("count = 0 Handlers.add('add', 'Add', function(m) count = count + m.By print(count) end)");
        assertThat(ProgramState.text(program.hash())).startsWith("prog");
        for (int i = 1; i <= 3; i++) {
            send(BOB, program, "", "Action", "Add", "By", "" + i);
        }
        assertThat(answers(program)).extracting(Answer::fault).containsOnly("");
        assertThat(last(program)).contains("\"data\":\"6");
        assertThat(state(program).answered()).isEqualTo(4);
        assertThat(problem()).isEmpty();
    }

    /** An owner's code is run, and nobody else's. */
    @Test
    void prog11WhoeverFailsIsAsBefore() {
        ProcessId program = spawn("x = 1");
        Hash root = state(program).root();
        assertThat(eval(program, "x = 2 error('no')")).contains("\"Error\":\"message:1: no\"");
        assertThat(state(program).root()).isEqualTo(root);
        assertThat(eval(program, "while true do end")).isEqualTo("OUT_OF_GAS");
        assertThat(eval(program, "return x")).contains("\"data\":\"1");
        send(BOB, program, "x = 3", "Action", "Eval");
        assertThat(eval(program, "return x")).contains("\"data\":\"1");
    }

    /** Whoever asks for what never ends gets the same answer everywhere, and the program goes on. */
    @Test
    void prog09Prog11EndlessRecursionEndlessMatchingAndTooMuchMemoryChangeNothing() {
        ProcessId program = spawn("x = 1");
        Hash root = state(program).root();
        assertThat(eval(program, "x = 2 local function f(n) return 1 + f(n + 1) end return f(1)"))
                .isEqualTo("OUT_OF_GAS");
        assertThat(eval(program, "x = 2 local function f() return (('a'):gsub('a', f)) end return f()"))
                .contains("stack overflow");
        assertThat(eval(program, "x = 3 return ('a'):rep(40):find(('a?'):rep(40) .. ('a'):rep(40))"))
                .isEqualTo("OUT_OF_GAS");
        assertThat(eval(program, "x = 4 return ('a'):rep(1 << 27)")).contains("not enough memory");
        assertThat(state(program).root()).isEqualTo(root);
        assertThat(eval(program, "return x")).contains("\"data\":\"1");
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog05Prog06ProgramsSendAndFoundAndHearWhatBecameOfIt() {
        ProcessId echo =
                spawn("Handlers.add('e', 'Echo', function(m) m.reply({Action = 'Answer', Data = m.Data .. '!'}) end)");
        ProcessId caller = spawn(
                "heard = {} Handlers.add('a', {}, function(m) heard[#heard + 1] = m.Action .. ':' .. (m.Process or"
                        + " m.Code or m.Data) end)");
        eval(caller, "Send({Target = '" + ProgramState.text(echo.hash()) + "', Action = 'Echo', Data = 'hi'})");
        assertThat(eval(caller, "return heard[1]")).contains("Answer:hi!");

        eval(
                caller,
                "Spawn('" + ProgramState.text(BlobId.of(LUA).hash())
                        + "', {Data = 'born = true', ['On-Boot'] = 'Data'})");
        String child = eval(caller, "return heard[2]");
        assertThat(child).contains("Spawned:prog");

        byte[] nowhere = echo.hash().toArray();
        nowhere[31] ^= 1;
        eval(caller, "Send({Target = '" + ProgramState.text(Hash.of(nowhere)) + "', Action = 'Echo'})");
        assertThat(eval(caller, "return heard[3]")).contains("Returned:NO_SUCH_PROCESS");
        // To a person: it stands in the answer, and nothing is sent.
        eval(caller, "Send({Target = '" + ProgramState.text(BOB.identity().address()) + "', Data = 'paid'})");
        assertThat(last(caller)).contains("paid");
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog10Proc27ACronGoesOnWhereItStoodWhileNobodyWasThere() {
        ProcessId program = spawn(
                "ticks = 0 Handlers.add('t', 'Tick', function(m) ticks = ticks + 1 last = m.Cron end)",
                "Cron-Interval",
                "10-seconds",
                "Cron-Tag-Action",
                "Tick");
        network.pass(25_000);
        assertThat(eval(program, "return ticks .. '/' .. last")).contains("2/2");
        network.pass(3_600_000);
        for (int i = 0; i < 5; i++) {
            network.pass(0);
        }
        assertThat(eval(program, "return ticks .. '/' .. last")).contains("362/362");
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog04AStrangersScriptFollowsTheLogToTheSameChain() throws Exception {
        ProcessId echo = spawn("Handlers.add('e', 'Echo', function(m) m.reply({Action = 'Answer'}) end)");
        ProcessId program = spawn("x = 1", "Cron-Interval", "10-seconds");
        network.pass(35_000);
        eval(program, "Send({Target = '" + ProgramState.text(echo.hash()) + "', Action = 'Echo'})");
        eval(program, "Spawn('" + ProgramState.text(BlobId.of(LUA).hash()) + "', {})");
        assertThat(problem()).isEmpty();

        assertThat(Recounted.programChain(new ExportFolder(temp.resolve("export")).log(program)))
                .isEqualTo(state(program).next() + " " + state(program).chain().toHex());
    }

    @Test
    void prog13WhoeverIsNotNamedIsNotTaken() {
        ProcessId other = spawn("heard = {} Handlers.add('a', {}, function(m) heard[#heard + 1] = m.Code end)");
        ProcessId forPrograms = spawn("x = 1", "Accept-From", "programs");
        ProcessId forBob =
                spawn("x = 1", "Accept-From", ProgramState.text(BOB.identity().address()));
        assertThat(((Outcome.Refused) send(BOB, forPrograms, "", "Action", "Hello"))
                        .refusal()
                        .code())
                .isEqualTo(Code.NOT_AUTHORISED);
        assertThat(send(BOB, forBob, "", "Action", "Hello")).isInstanceOf(Outcome.Record.class);
        for (ProcessId program : List.of(forPrograms, forBob)) {
            eval(other, "Send({Target = '" + ProgramState.text(program.hash()) + "', Action = 'Hello'})");
            assertThat(eval(program, "return #Inbox")).contains("\"data\":\"1");
        }
        assertThat(eval(other, "return #heard .. heard[1]")).contains("1NOT_AUTHORISED");

        Bytes misspelt = item(
                ALICE,
                Optional.empty(),
                "",
                "Type",
                "Process",
                "Module",
                ProgramState.text(BlobId.of(LUA).hash()),
                "Accept-From",
                "bob");
        assertThat(((Outcome.Refused) network.offer(misspelt)).refusal().code()).isEqualTo(Code.INVALID_ARGUMENT);
    }

    /** Nobody computes here, so that they wait. */
    @Test
    void prog02Proc26Proc29MessagesWaitForTheirAnswersUpToABound() {
        ProcessId other = spawn("x = 1");
        ProcessId program = spawn("x = 1");
        Outcome outcome = network.offer(item(BOB, Optional.of(program.hash()), "", "Action", "Wait"));
        for (int i = 0; i < 1_000; i++) {
            outcome = network.offer(item(BOB, Optional.of(program.hash()), "", "Action", "Wait"));
        }
        assertThat(((Outcome.Refused) outcome).refusal().code()).isEqualTo(Code.FULL);
        // What another program sends waits with its sender.
        var letter = new Input.FromProcess(
                other,
                0,
                0,
                network.nowMillis,
                Hash.digest("entry"),
                1,
                new Payload.Ask(new ProgramRequest.Deliver(new Post(
                        program.hash(), Bytes.EMPTY, List.of(), Bytes.EMPTY, Optional.empty(), Optional.empty()))));
        assertThat(network.handle(program, letter)).isInstanceOf(Outcome.Early.class);
        network.settle();
        assertThat(state(program).answered()).isEqualTo(1_001);
        assertThat(eval(program, "return #Inbox")).contains("1000");
    }

    /** It takes an hour's gas to show. */
    @Test
    @org.junit.jupiter.api.Tag("integration")
    @org.junit.jupiter.api.Tag("computing")
    void prog07Prog08AProgramWithoutGasWaitsForTheHourOrForWhoPays() {
        ProcessId program = spawn("x = 1");
        Outcome refused = send(ALICE, program, "return x", "Action", "Eval");
        for (int i = 0; i < 60 && !(refused instanceof Outcome.Refused); i++) {
            refused = send(ALICE, program, "while true do end -- " + i, "Action", "Eval");
        }
        assertThat(((Outcome.Refused) refused).refusal().code()).isEqualTo(Code.INSUFFICIENT_FUNDS);
        network.submit(
                ALICE, network.account(ALICE), ProgramRequest.Fuel.of(program, Amount.ofTokens(1), network.nowMillis));
        network.settle();
        assertThat(eval(program, "return x")).contains("\"data\":\"1");
        assertThat(state(program).tank().bought()).isPositive();
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog12AnImageReplacesTheMessagesBeforeItAndComputingGoesOnFromThere() {
        ProcessId program = spawn("n = 0 Handlers.add('i', 'I', function() n = n + 1 end)");
        for (int i = 0; i < 1_010; i++) {
            network.offer(item(BOB, Optional.of(program.hash()), "" + i, "Action", "I"));
            if (i % 200 == 0) {
                network.settle();
            }
        }
        network.settle();
        assertThat(state(program).image()).isPresent();
        assertThat(state(program).inbox()).hasSizeLessThan(300);
        assertThat(eval(program, "return n")).contains("1010");

        // Another machine has an image that is older than the log, and the messages since.
        assertThat(state(program).image().orElseThrow().next())
                .isLessThan(state(program).answered());
        network.offer(item(ALICE, Optional.of(program.hash()), "return n + 1", "Action", "Eval"));
        ProgramState waiting = state(program);
        Object elsewhere = new Programs().evaluate(new Run(waiting, waiting.next(), false), new Evaluator.Shelf() {
            @Override
            public Optional<Bytes> blob(BlobId id) {
                return network.blob(id).map(Bytes::of);
            }

            @Override
            public BlobId keep(Bytes content) {
                throw new AssertionError("it is no time for an image");
            }
        });
        network.settle();
        assertThat(last(program)).contains("1011");
        assertThat(((Input.Computed) network.log(program)
                                .get(network.log(program).size() - 1)
                                .draft()
                                .input())
                        .result())
                .isEqualTo(elsewhere);
    }

    /** Whoever is too early is told so, and the same message counts later: nobody has it in vain. */
    @Test
    void prog01Prog02AMessageToAProgramThatWasFoundedJustNowIsNotLost() {
        Bytes founding = item(
                ALICE,
                Optional.empty(),
                "n = 0 Handlers.add('i', 'I', function() n = n + 1 end)",
                "Type",
                "Process",
                "Module",
                ProgramState.text(BlobId.of(LUA).hash()),
                "On-Boot",
                "Data");
        ProcessId program = ((MessageCodec.Accepted) MessageCodec.parse(founding)).target(network.genesis.networkId());
        Bytes message = item(BOB, Optional.of(program.hash()), "", "Action", "I");
        assertThat(((Outcome.Refused) network.offer(message)).refusal().code()).isEqualTo(Code.NO_SUCH_PROCESS);
        assertThat(network.offer(founding)).isInstanceOf(Outcome.Record.class);
        assertThat(network.offer(message)).isInstanceOf(Outcome.Record.class);
        assertThat(network.offer(message)).isInstanceOf(Outcome.Known.class);
        assertThat(state(program).answered()).as("nobody has computed anything").isZero();
        assertThat(eval(program, "return n")).contains("\"data\":\"1");
    }

    private void count(ProcessId program, int from, int to) {
        for (int i = from; i < to; i++) {
            network.offer(item(BOB, Optional.of(program.hash()), "" + i, "Action", "I"));
            if (i % 200 == 199) {
                network.settle();
            }
        }
        network.settle();
    }

    /** Images are gone when newer ones have replaced them. Whoever judges, exports or restores needs none of these. */
    @Test
    @org.junit.jupiter.api.Tag("faults")
    @org.junit.jupiter.api.Tag("computing")
    void prog18Audit12WhoeverLacksAnOldImageComputesAgain() {
        byte[] counter = module("/computer/autonet/app/bench/counter.wasm");
        network.blobs.put(BlobId.of(counter), counter);
        ProcessId program =
                spawn("", "Module", ProgramState.text(BlobId.of(counter).hash()));
        count(program, 0, 1_100);
        var certified = new CertifiedLogs(network.genesis, network, network.marks(), 1);
        var beacon = new Beacon(1, Hash.digest("beacon"));
        CertifiedLogs.Made first = certified.next(1, network.nowMillis, beacon, any -> false);
        certified.take(first.batch(), first.part());
        count(program, 1_100, 2_300);
        Image newest = state(program).image().orElseThrow();
        assertThat(network.blobs.values().stream()
                        .filter(blob -> Image.Head.read(blob).isPresent())
                        .count())
                .isEqualTo(2);
        network.blobs
                .values()
                .removeIf(blob ->
                        Image.Head.read(blob).isPresent() && !newest.blobs().contains(BlobId.of(blob)));

        CertifiedLogs.Made next = certified.next(2, network.nowMillis, beacon, any -> true);
        assertThat(Tables.at(next.batch().logs(), program).entries())
                .isEqualTo(network.log(program).size());
        assertThat(problem()).isEmpty();

        // A backup without any image brings the last one along.
        newest.blobs().forEach(network.blobs::remove);
        Path folder = temp.resolve("without");
        new Exporter(network, line -> {}).writeToGoOn(folder, List.of(program));
        Backup backup = Backup.openPart(folder);
        assertThat(backup.programs())
                .extracting(ProgramState::root)
                .containsExactly(state(program).root());
        List<BlobId> blobs = new ArrayList<>();
        backup.forEachBlob(blob -> blobs.add(BlobId.of(blob)));
        assertThat(blobs).containsAll(newest.blobs());
    }

    /** A signature for one program must not move anything in another that did not ask for it, nor twice in one that did. */
    @Test
    void prog16AMessageOfOneProgramIsTakenOnceByAnotherThatWantsIt() {
        ProcessId first = spawn("x = 1");
        ProcessId second = spawn(
                "Handlers.add('a', 'Add', function(m) n = (n or 0) + 1 from = m.Target end)", "Accept-Assigned", "yes");
        Bytes sent = item(BOB, Optional.of(first.hash()), "hello", "Action", "Add");
        network.offer(sent);
        var message = (DataItem) DataItem.decode(sent.toArray());
        DataItem assignment = Assignment.of(message, second.hash());
        assertThat(network.offer(assignment.raw())).isInstanceOf(Outcome.Record.class);
        network.settle();
        assertThat(network.offer(Assignment.of(message, second.hash()).raw())).isInstanceOf(Outcome.Known.class);
        assertThat(eval(second, "return n .. from")).contains("1" + ProgramState.text(first.hash()));

        refused(Assignment.of(message, first.hash()), Code.NOT_AUTHORISED);
        // Everybody has the key, and could sign the same in another way.
        SigningKey anybody =
                Ed25519Key.ofSeed(Hash.digest("autonet/assignment/1").toArray());
        refused(
                DataItem.sign(
                        anybody,
                        assignment.target(),
                        Optional.empty(),
                        List.of(assignment.tags().get(0)),
                        sent),
                Code.INVALID_ARGUMENT);
        Bytes own = item(BOB, Optional.of(second.hash()), "", "Action", "Add");
        refused(Assignment.of((DataItem) DataItem.decode(own.toArray()), second.hash()), Code.INVALID_ARGUMENT);
        refused(Assignment.of(assignment, second.hash()), Code.INVALID_ARGUMENT);
        byte[] forged = sent.toArray();
        forged[forged.length - 1] ^= 1;
        refused(Assignment.of((DataItem) DataItem.decode(forged), second.hash()), Code.BAD_SIGNATURE);
        assertThat(problem()).isEmpty();
    }

    /** Sees one pixel: 1 if the first is set, 0 otherwise. */
    private static byte[] onePixelModel() {
        float[] values = new float[256 * 16 + 256 + 2 * 256 + 2];
        values[0] = 1;
        values[256 * 16 + 256 + 256] = 5;
        values[values.length - 2] = 2;
        return Parameters.of(values).encode();
    }

    @Test
    void prog22AProgramAsksATrainedModelAndAnAuditAsksItAgain() {
        byte[] model = onePixelModel();
        network.blobs.put(BlobId.of(model), model);
        String named = new TrainedModel(BlobId.of(model), "mlp", 4, 4, 2).toString();
        ProcessId program = spawn(
                "said = {} Handlers.add('said', 'Infer', function(m) "
                        + "if m.From == ao.id then said[#said + 1] = m.Error or m.Class .. m.Data end end)",
                TrainedModel.TAG,
                named,
                "Accept-From",
                ProgramState.text(BOB.identity().address()));
        String ask = "Send({Target = ao.id, Action = 'Infer', Class = '7', Data = '[%s" + ",0".repeat(15) + "]'})";
        eval(program, String.format(ask, "1"));
        eval(program, String.format(ask, "0"));
        eval(program, String.format(ask, "2"));
        // What others call by that name is theirs.
        send(BOB, program, "[]", "Action", "Infer", "Class", "7");
        assertThat(eval(program, "return table.concat(said, ' ')"))
                .contains("1[0.047426,0.952574] 0[0.880797,0.119203] INPUT_MALFORMED\"");
        assertThat(problem()).isEmpty();

        for (String wrong : List.of("mlp 4x4 -> 2", named.replace("4x4", "3x4"), named.replace("-> 2", "-> 257"))) {
            Bytes item = item(
                    ALICE,
                    Optional.empty(),
                    "",
                    "Type",
                    "Process",
                    "Module",
                    ProgramState.text(BlobId.of(LUA).hash()),
                    TrainedModel.TAG,
                    wrong);
            assertThat(((Outcome.Refused) network.offer(item)).refusal().code()).isEqualTo(Code.INVALID_ARGUMENT);
        }
    }

    private void refused(DataItem item, Code code) {
        assertThat(((Outcome.Refused) network.offer(item.raw())).refusal().code())
                .isEqualTo(code);
    }

    private Amount balance(Hash owner) {
        return network.state(network.owned(Kind.ACCOUNT, owner), AccountState.class)
                .balance();
    }

    private void pay(ProcessId program, String atn, String action) {
        var post = new Post(
                program.hash(),
                Bytes.EMPTY,
                List.of(new Tag("Action", action)),
                Bytes.EMPTY,
                Optional.empty(),
                Optional.empty());
        network.submit(
                ALICE,
                network.account(ALICE),
                new AccountCommand.Transfer(
                        program.hash(),
                        Amount.parseTokens(atn),
                        Asset.ATN,
                        Optional.of(new ProgramRequest.Receive(post))));
        network.settle();
    }

    @Test
    void prog14Acc20AProgramIsPaidAndHasTheMoneyWhenItReadsTheMessage() {
        String bob = ProgramState.text(BOB.identity().address());
        ProcessId shop = spawn("heard = {} "
                + "Handlers.add('buy', 'Buy', function(m) seen = m.Payment assert(tonumber(seen) >= 2) "
                + "m.reply({Payment = 1.5}) end) "
                + "Handlers.add('all', {}, function(m) heard[#heard + 1] = m.Code end)");
        pay(shop, "2", "Buy");
        assertThat(eval(shop, "return seen")).contains("\"data\":\"2");
        assertThat(balance(shop.hash())).isEqualTo(Amount.parseTokens("0.5"));
        assertThat(balance(ALICE.identity().address())).isEqualTo(Amount.parseTokens("99999.5"));

        pay(shop, "1", "Buy");
        assertThat(last(shop)).contains("Error");
        assertThat(balance(ALICE.identity().address())).isEqualTo(Amount.parseTokens("99999.5"));

        // More than there is.
        eval(shop, "Send({Target = '" + bob + "', Payment = '0.6'})");
        assertThat(eval(shop, "return heard[1]")).contains("INSUFFICIENT_FUNDS");
        eval(shop, "Send({Target = '" + bob + "', Payment = '0.2'})");
        assertThat(balance(BOB.identity().address())).isEqualTo(Amount.parseTokens("0.2"));
        for (String wrong : List.of("'-1'", "'0'", "'all'", "1e30")) {
            assertThat(eval(shop, "Send({Target = '" + bob + "', Payment = " + wrong + "})"))
                    .isEqualTo("PAYMENT_MALFORMED");
        }
        assertThat(problem()).isEmpty();
    }

    /** ao's relays say in a tag for whom they sign. Here nobody signs for another: whoever could would be taken for any owner. */
    @Test
    void prog02Prog13ATagIsNoSender() {
        String alice = ProgramState.text(ALICE.identity().address());
        ProcessId program = spawn("x = 1 Handlers.add('who', 'Who', function(m) print(m.From) end)");
        ProcessId forPrograms = spawn("x = 1", "Accept-From", "programs");
        send(BOB, program, "", "Action", "Who", "From-Process", alice, "From", alice);
        assertThat(last(program))
                .contains("\"data\":\"" + ProgramState.text(BOB.identity().address()) + "\"");
        send(BOB, program, "x = 2", "Action", "Eval", "From-Process", alice, "From", alice);
        assertThat(eval(program, "return x")).contains("\"data\":\"1");
        Outcome refused = send(BOB, forPrograms, "", "From-Process", ProgramState.text(program.hash()));
        assertThat(((Outcome.Refused) refused).refusal().code()).isEqualTo(Code.NOT_AUTHORISED);
    }

    /** Whoever could name a payment in a tag would be served for nothing, or have a program pay that repeats what it hears. */
    @Test
    void prog14ATagIsNoPayment() {
        ProcessId shop =
                spawn("Handlers.add('buy', 'Buy', function(m) seen = tostring(m.Payment) " + "m.forward(m.From) end)");
        pay(shop, "2", "Buy");
        send(BOB, shop, "", "Action", "Buy", "Payment", "2");
        assertThat(eval(shop, "return seen")).contains("nil");
        assertThat(balance(shop.hash())).isEqualTo(Amount.ofTokens(2));
    }

    @Test
    void prog14Acc08WhatAProgramDoesNotTakeReturnsWithItsMoney() {
        ProcessId closed = spawn("x = 1", "Accept-From", "programs");
        ProcessId payer =
                spawn("heard = {} Handlers.add('all', {}, function(m) heard[#heard + 1] = m.Code .. m.Reference "
                        + "Send({Target = Owner, Payment = 5}) end)");
        byte[] nobody = closed.hash().toArray();
        nobody[31] ^= 1;
        pay(new ProcessId(closed.kind(), Hash.of(nobody)), "3", "Buy");
        assertThat(balance(ALICE.identity().address())).isEqualTo(Amount.ofTokens(100_000));
        network.submit(ALICE, network.account(ALICE), new AccountCommand.Transfer(payer.hash(), Amount.ofTokens(5)));
        network.settle();
        eval(payer, "Send({Target = '" + ProgramState.text(closed.hash()) + "', Payment = 5})");
        assertThat(eval(payer, "return heard[1]")).contains("NOT_AUTHORISED1");
        assertThat(balance(ALICE.identity().address()))
                .as("what came back is there when the program hears of it")
                .isEqualTo(Amount.ofTokens(100_000));
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog14Acc13AProgramPaysByAMandateUntilThatIsUsedUpOrRevoked() {
        ProcessId agent = spawn("heard = {} Handlers.add('all', {}, function(m) heard[#heard + 1] = m.Code end)");
        String pay = "Send({Target = '" + ProgramState.text(BOB.identity().address())
                + "', Payment = 2, Mandate = Owner .. '/1'})";
        eval(agent, pay);
        assertThat(eval(agent, "return heard[1]")).contains("NO_SUCH_MANDATE");
        var mandate = new Mandate(
                new Identity(agent.hash()),
                List.of(Right.TRANSFER),
                Optional.empty(),
                Amount.ofTokens(5),
                0,
                Long.MAX_VALUE,
                0,
                Asset.ATN);
        network.submit(ALICE, network.account(ALICE), new AccountCommand.GrantMandate(mandate, 0));
        eval(agent, pay + " " + pay + " " + pay);
        assertThat(eval(agent, "return heard[2]")).contains("BEYOND_MANDATE");
        assertThat(balance(BOB.identity().address())).isEqualTo(Amount.ofTokens(4));
        ProcessId other = spawn("heard = {} Handlers.add('all', {}, function(m) heard[#heard + 1] = m.Code end)");
        eval(other, pay);
        assertThat(eval(other, "return heard[1]")).contains("NOT_YOURS");
        network.submit(ALICE, network.account(ALICE), new AccountCommand.RevokeMandate(1));
        eval(agent, pay);
        assertThat(eval(agent, "return heard[3]")).contains("NO_SUCH_MANDATE");
        assertThat(problem()).isEmpty();
    }
}
