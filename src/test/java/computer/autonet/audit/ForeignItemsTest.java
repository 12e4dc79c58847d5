package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.kind.ProgramKind;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.toy.postbox.PostboxKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data items of another protocol, without nonce, expiry or network. */
class ForeignItemsTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");

    private final KernelNetwork network = new KernelNetwork(List.of(ALICE));
    private final ProcessId postbox = network.owned(PostboxKind.POSTBOX, network.genesis.networkId());

    private static Bytes item(Optional<Hash> target, String letter) {
        return DataItem.sign(
                        ALICE,
                        target,
                        Optional.empty(),
                        List.of(new Tag("Data-Protocol", PostboxKind.PROTOCOL), new Tag("Type", "Message")),
                        Bytes.of(letter.getBytes(StandardCharsets.UTF_8)))
                .raw();
    }

    private Refusal refusal(Bytes item) {
        return ((Outcome.Refused) network.offer(item)).refusal();
    }

    @Test
    void proc20AnItemIsAppliedOnceHoweverLongAgoAndItsReceiptStays(@TempDir Path temp) {
        Bytes first = item(Optional.of(postbox.hash()), "letter 0");
        assertThat(network.offer(first)).isInstanceOf(Outcome.Record.class);
        Hash head = network.log(postbox).get(0).hash();
        for (int i = 1; i < PostboxKind.CAPACITY; i++) {
            assertThat(network.offer(item(Optional.of(postbox.hash()), "letter " + i)))
                    .isInstanceOf(Outcome.Record.class);
        }
        network.nowMillis += 365L * 24 * 3_600 * 1_000;

        var known = (Outcome.Known) network.offer(first);
        assertThat(known.receipt().slot()).isZero();
        assertThat(known.receipt().entryHash()).isEqualTo(head);
        Refusal full = refusal(item(Optional.of(postbox.hash()), "one more"));
        assertThat(full.code()).isEqualTo(Code.FULL);
        assertThat(full.remedy()).isEqualTo("go on with a new process");

        Path folder = temp.resolve("export");
        new Exporter(network, line -> {}).write(folder);
        AuditReport verdict = new Verifier(new ExportFolder(folder)).verify();
        assertThat(verdict.problem()).isEmpty();
        assertThat(verdict.messages()).isEqualTo(PostboxKind.CAPACITY);
    }

    @Test
    @org.junit.jupiter.api.Tag("integration")
    @org.junit.jupiter.api.Tag("computing")
    void proc20AProgramRemembersItsFirstMessageAfterAMillionOthers() {
        Bytes founding = DataItem.sign(
                        ALICE,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(
                                new Tag("Data-Protocol", ProgramKind.PROTOCOL),
                                new Tag("Type", "Process"),
                                new Tag("Module", ProgramState.text(Hash.digest("module")))),
                        Bytes.EMPTY)
                .raw();
        var parsed = (MessageCodec.Accepted) MessageCodec.parse(founding);
        assertThat(receiptAfterOthers(
                        KindCodec.of(ProgramRules.KIND).kernel(network.genesis, new ConstitutionGuard()),
                        parsed.target(network.genesis.networkId()),
                        (Input.Signed) parsed.input(),
                        1_000_000))
                .isEqualTo(Hash.digest("first"));
    }

    /** The entry that a message gets as its receipt when it comes again. Nobody signs the others, and nothing follows from them. */
    private <S, C extends Command, E extends Event> Hash receiptAfterOthers(
            Kernel<S, C, E> kernel, ProcessId process, Input.Signed message, int others) {
        ProcessState<S> state = kernel.initial(process);
        var recorded = (Outcome.Record) kernel.decide(state, message, network.nowMillis, 1);
        state = kernel.evolve(state, recorded.draft(), Hash.digest("first"));
        for (int slot = 1; slot <= others; slot++) {
            var other = new Input.Signed(
                    Hash.digest("message " + slot), message.sender(), Optional.empty(), message.command(), Bytes.EMPTY);
            var entry = new Draft(
                    slot,
                    1,
                    network.nowMillis,
                    Optional.empty(),
                    other,
                    List.of(),
                    Optional.empty(),
                    0,
                    List.of(),
                    Optional.empty());
            state = kernel.evolve(state, entry, other.id());
        }
        return ((Outcome.Known) kernel.decide(state, message, network.nowMillis, 1))
                .receipt()
                .entryHash();
    }

    /** Such a kind takes what Autonet's own clients send, too: their nonces mean nothing to it, their expiry does. */
    @Test
    void proc20AMessageOfAutonetToSuchAKindCountsByItsIdAndExpires() {
        for (int i = 0; i < 2; i++) {
            Bytes letter = item(Optional.empty(), "letter " + i);
            assertThat(network.offer(message(letter, network.nowMillis + 1_000)))
                    .isInstanceOf(Outcome.Record.class);
            assertThat(network.offer(message(letter, network.nowMillis + 1_000)))
                    .isInstanceOf(Outcome.Known.class);
            assertThat(refusal(message(letter, network.nowMillis)).code()).isEqualTo(Code.EXPIRED);
        }
    }

    private Bytes message(Bytes letter, long expiresMillis) {
        return Message.sign(
                        ALICE, network.genesis.networkId(), postbox, "Post", 1, expiresMillis, letter, Optional.empty())
                .raw();
    }

    @Test
    void msg27AnItemIsForTheProcessThatItNamesInTheNetworkFromWhichThatIdFollows() {
        assertThat(((MessageCodec.Refused) MessageCodec.parse(item(Optional.empty(), "to nobody")))
                        .refusal()
                        .detail())
                .contains("TARGET_MISSING");
        ProcessId elsewhere = ProcessId.owned(PostboxKind.POSTBOX, Hash.digest("another"), Hash.digest("another"));
        assertThat(refusal(item(Optional.of(elsewhere.hash()), "abroad")).code())
                .isEqualTo(Code.NO_SUCH_PROCESS);
    }
}
