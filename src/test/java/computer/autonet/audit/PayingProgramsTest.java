package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.HeldMandate;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.Money;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.ManualLedger.Undelivered;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs whose answers a test writes pay one another while messages overtake others, come twice and come late. Each payment
 * arrives once or returns once, whatever the order.
 */
class PayingProgramsTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");
    private static final int STEPS = 1_500;

    private final KernelNetwork network = new KernelNetwork(List.of(ALICE));
    private final List<ProcessId> programs = new ArrayList<>();
    private final Map<String, Post> sent = new HashMap<>();
    private SplittableRandom failures = new SplittableRandom(0);

    private ProcessId spawn(int number) {
        Bytes item = DataItem.sign(
                        ALICE,
                        Optional.empty(),
                        Optional.of(Bytes.of(String.format("%032d", number).getBytes(StandardCharsets.US_ASCII))),
                        List.of(
                                new Tag("Data-Protocol", "ao"),
                                new Tag("Type", "Process"),
                                new Tag("Module", ProgramState.text(Hash.digest("module")))),
                        Bytes.EMPTY)
                .raw();
        assertThat(network.offer(item)).isInstanceOf(Outcome.Record.class);
        return ((MessageCodec.Accepted) MessageCodec.parse(item)).target(network.genesis.networkId());
    }

    private Post post(SplittableRandom random) {
        String reference = "r" + sent.size();
        // The last of them was never founded.
        Hash target = random.nextInt(5) == 0
                ? Hash.digest("somebody")
                : programs.get(random.nextInt(programs.size())).hash();
        var post = new Post(
                target,
                Bytes.EMPTY,
                List.of(new Tag("Reference", reference)),
                Bytes.EMPTY,
                Optional.of(new Money(Asset.ATN, Amount.ofTokens(1 + random.nextInt(9)))),
                random.nextInt(4) == 0
                        ? Optional.of(new HeldMandate(ALICE.identity().address(), 1 + random.nextInt(3)))
                        : Optional.empty());
        sent.put(reference, post);
        return post;
    }

    private void answer(ProcessId program, List<Post> posts) {
        ProgramState state = network.state(program, ProgramState.class);
        boolean fails = failures.nextInt(4) == 0 && state.answered() > 0 && posts.isEmpty();
        var answers = List.of(
                fails
                        ? Answer.failed(1, "TRAPPED")
                        : new Answer(1, "", Bytes.of(new byte[] {'{', '}'}), false, posts, List.of()));
        var result = new ProgramRequest.Computed(state.answered(), answers, state.root(), Optional.empty());
        assertThat(network.handle(program, new Input.Computed(result))).isInstanceOf(Outcome.Record.class);
    }

    private boolean waits(ProcessId program) {
        ProgramState state = network.state(program, ProgramState.class);
        return state.next() > state.answered();
    }

    /** Between two processes messages keep their order, and all others may overtake one another. */
    private void deliver(SplittableRandom random) {
        Set<List<ProcessId>> ways = new HashSet<>();
        List<Undelivered> first = network.underWay.stream()
                .filter(next -> ways.add(List.of(next.message().source(), next.receiver())))
                .toList();
        Undelivered next = first.get(random.nextInt(first.size()));
        network.underWay.remove(next);
        assertThat(network.handle(next.receiver(), next.message())).isInstanceOf(Outcome.Record.class);
        if (random.nextInt(3) == 0) {
            assertThat(network.handle(next.receiver(), next.message())).isInstanceOf(Outcome.Redelivered.class);
        }
    }

    private Amount balance(ProcessId program) {
        AccountState account = account(program);
        assertThat(account.locks()).isEmpty();
        return account.balance();
    }

    private AccountState account(ProcessId program) {
        return network.state(network.owned(Kind.ACCOUNT, program.hash()), AccountState.class);
    }

    private Amount total() {
        Amount sum = Amount.ZERO;
        for (ProcessId process : network.processes()) {
            if (process.kind() == Kind.ACCOUNT) {
                sum = sum.plus(network.state(process, AccountState.class).total());
            }
        }
        for (Undelivered next : network.underWay) {
            if (next.message().payload().command() instanceof AccountCommand.Credit credit) {
                sum = sum.plus(credit.amount());
            }
        }
        return sum;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void prog14Acc20EachPaymentArrivesOnceOrReturnsOnce(long seed) {
        var random = new SplittableRandom(seed);
        failures = random.split();
        for (int i = 0; i < 4; i++) {
            programs.add(spawn(i));
            network.submit(
                    ALICE,
                    network.account(ALICE),
                    new AccountCommand.Transfer(programs.get(i).hash(), Amount.ofTokens(20)));
        }
        // Of three mandates one is of another program, and one has an end.
        for (int i = 0; i < 3; i++) {
            var mandate = new Mandate(
                    new Identity(programs.get(i / 2).hash()),
                    List.of(Right.TRANSFER),
                    Optional.empty(),
                    Amount.ofTokens(i == 0 ? 1_000 : 10),
                    0,
                    Long.MAX_VALUE,
                    0,
                    Asset.ATN);
            network.submit(ALICE, network.account(ALICE), new AccountCommand.GrantMandate(mandate, 0));
        }
        List<ProcessId> founded = List.copyOf(programs);
        byte[] nobody = founded.get(0).hash().toArray();
        nobody[31] ^= 1;
        programs.add(new ProcessId(founded.get(0).kind(), Hash.of(nobody)));
        Amount issued = total();
        for (int step = 0; step < STEPS; step++) {
            ProcessId program = founded.get(random.nextInt(founded.size()));
            if (waits(program) && random.nextInt(3) == 0) {
                answer(program, step < STEPS / 2 ? List.of(post(random), post(random)) : List.of());
            } else if (!network.underWay.isEmpty()) {
                deliver(random);
            }
            if (step % 50 == 0) {
                assertThat(total()).as("step %s", step).isEqualTo(issued);
            }
        }
        while (!network.underWay.isEmpty() || founded.stream().anyMatch(this::waits)) {
            founded.stream().filter(this::waits).forEach(program -> answer(program, List.of()));
            while (!network.underWay.isEmpty()) {
                deliver(random);
            }
        }
        assertThat(total()).isEqualTo(issued);
        settled(founded);
    }

    /** At which of a program's messages it has failed. */
    private Set<Long> failed(ProcessId program) {
        Set<Long> failed = new HashSet<>();
        for (SealedEntry entry : network.log(program)) {
            if (entry.draft().input() instanceof Input.Computed computed) {
                var result = (ProgramRequest.Computed) computed.result();
                if (result.answers().get(0).undone()) {
                    failed.add(result.from());
                }
            }
        }
        return failed;
    }

    /** What each program has is what it began with, and what its messages and its account say. */
    private void settled(List<ProcessId> founded) {
        Map<String, String> ends = new HashMap<>();
        for (ProcessId program : founded) {
            Set<Long> failed = failed(program);
            Amount got = Amount.ofTokens(20);
            for (SealedEntry entry : network.log(program)) {
                for (Event event : entry.draft().events()) {
                    if (event instanceof ProgramEvent.Assigned assigned) {
                        Letter letter = Letter.of(program.hash(), entry.draft(), 0);
                        boolean taken = !failed.contains(assigned.number());
                        if (letter.paid().isPresent() && taken) {
                            got = got.plus(letter.paid().get().money().amount());
                        }
                        String end = letter.paid().isPresent() ? "arrived" : "returned";
                        if (letter.tag("Reference").isPresent() && (end.equals("returned") || taken)) {
                            String reference = letter.tag("Reference").get();
                            assertThat(ends.put(reference, end)).as(reference).isNull();
                        }
                    }
                }
            }
            assertThat(balance(program).plus(paid(program))).as("%s", program).isEqualTo(got.plus(back(program)));
        }
        sent.forEach((reference, post) -> {
            if (!post.target().equals(Hash.digest("somebody"))) {
                assertThat(ends).containsKey(reference);
            }
        });
        assertThat(ends.values()).contains("arrived", "returned");
    }

    private List<Command> accepted(ProcessId program) {
        return network.log(network.owned(Kind.ACCOUNT, program.hash())).stream()
                .filter(entry -> entry.draft().bounced().isEmpty())
                .flatMap(entry -> entry.draft().input() instanceof Input.FromProcess from
                                && from.payload() instanceof Payload.Ask ask
                        ? Stream.of(ask.command())
                        : Stream.empty())
                .toList();
    }

    private Amount paid(ProcessId program) {
        return accepted(program).stream()
                .map(command -> command instanceof AccountCommand.Transfer transfer ? transfer.amount() : Amount.ZERO)
                .reduce(Amount.ZERO, Amount::plus);
    }

    private Amount back(ProcessId program) {
        return accepted(program).stream()
                .map(command -> command instanceof AccountCommand.Credit credit
                                && credit.act().orElse(null) instanceof ProgramRequest.Returned
                        ? credit.amount()
                        : Amount.ZERO)
                .reduce(Amount.ZERO, Amount::plus);
    }

    /** Another account, or a program that says it was paid, gets nothing for that. */
    @Test
    void prog14OnlyTheProgramsOwnAccountSaysThatItIsPaid() {
        ProcessId program = spawn(1);
        ProcessId other = spawn(2);
        var message = new ProgramRequest.Receive(
                new Post(program.hash(), Bytes.EMPTY, List.of(), Bytes.EMPTY, Optional.empty(), Optional.empty()),
                Optional.of(other.hash()),
                Optional.empty());
        for (ProcessId liar : List.of(other, network.account(ALICE), network.owned(Kind.ACCOUNT, other.hash()))) {
            assertThat(network.bounced(liar, program, message)).isEqualTo(Code.NOT_AUTHORISED);
        }
        assertThat(network.bounced(
                        other, program, new ProgramRequest.Returned(program.hash(), other.hash(), List.of())))
                .isEqualTo(Code.NOT_AUTHORISED);
    }
}
