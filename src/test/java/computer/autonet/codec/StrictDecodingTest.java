package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.Vote;
import computer.autonet.v1.AnyCommand;
import computer.autonet.v1.Entry;
import computer.autonet.v1.ProcessPayload;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What the decoders refuse that a parser of protobuf takes. */
class StrictDecodingTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final ProcessId ACCOUNT = ProcessId.owned(Kind.ACCOUNT, Hash.digest("network"), ALICE.address());

    private static final UnknownFieldSet FOREIGN = UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    /** What a watch does with each entry: no more than it needs to keep them in order. */
    @Test
    void theSlotOfAnEntryIsReadWithoutDecodingWhatTheEntrySays() {
        Bytes stored = Bytes.of(Entry.newBuilder()
                .setProcess(Ids.toProto(ACCOUNT))
                .setSlot(5)
                .setInput(ByteString.copyFromUtf8("of a later version"))
                .build()
                .toByteArray());
        assertThat(EntryCodec.slot(stored)).isEqualTo(5);
        assertThatThrownBy(() -> EntryCodec.read(ACCOUNT, stored)).isInstanceOf(CorruptEntryException.class);
    }

    /** A field that nobody reads could carry anything past whoever signs or judges the rest. */
    @Test
    void aForeignFieldIsRefusedAtEveryDepth() throws InvalidProtocolBufferException {
        var vote = new Vote(
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), ALICE, 7L),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty());
        var inPair = computer.autonet.v1.TaskCommand.OpenVote.newBuilder()
                .mergeFrom(KindCodec.body(new TaskCommand.OpenVote(vote, Hash.digest("s")))
                        .toArray());
        inPair.getVoteBuilder().getScoresBuilder(0).setUnknownFields(FOREIGN);
        refusesForeign(Kind.TASK, "OpenVote", inPair.build());

        var project = ProcessId.created(Kind.PROJECT, ACCOUNT, 3, 0);
        var stake = ProjectCommand.Join.stake(project, Role.SOLVER, Amount.ofTokens(50), 0);
        var inId = computer.autonet.v1.AccountCommand.Lock.newBuilder()
                .mergeFrom(KindCodec.body(stake).toArray());
        inId.getHolderBuilder().setUnknownFields(FOREIGN);
        refusesForeign(Kind.ACCOUNT, "Lock", inId.build());
    }

    private static void refusesForeign(Kind kind, String action, Message message) {
        assertThatThrownBy(() -> KindCodec.of(kind).command(action, Bytes.of(message.toByteArray())))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("unknown fields");
    }

    /** An account's lock whose act is another such lock, and so on. */
    private static Bytes locks(int carried) {
        var project = ProcessId.created(Kind.PROJECT, ACCOUNT, 3, 0);
        Bytes body = KindCodec.body(ProjectCommand.Join.stake(project, Role.SOLVER, Amount.ofTokens(50), 0));
        for (int i = 1; i < carried; i++) {
            body = Bytes.of(computer.autonet.v1.AccountCommand.Lock.newBuilder()
                    .setHolder(Ids.toProto(ACCOUNT))
                    .setPurpose("solver")
                    .setAmount("1")
                    .setAct(AnyCommand.newBuilder()
                            .setKind(Kind.ACCOUNT.number())
                            .setAction("Lock")
                            .setBody(Ids.bytes(body)))
                    .build()
                    .toByteArray());
        }
        return body;
    }

    @Test
    void proc11CommandsStandAtMostFourWithinOneAnother() {
        assertThat(KindCodec.of(Kind.ACCOUNT).command("Lock", locks(4))).isPresent();
        // What was refused leaves nothing behind that would refuse the next.
        for (int carried : List.of(5, 2_000, 5)) {
            assertThatThrownBy(() -> KindCodec.of(Kind.ACCOUNT).command("Lock", locks(carried)))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("more than 4 deep");
        }
        assertThat(KindCodec.of(Kind.ACCOUNT).command("Lock", locks(4))).isPresent();
    }

    /** Records that carry commands of whatever kind, as an account carries what founds a process. */
    private record Carrier(
            Optional<Command> ask, Optional<Returned> bounce, Optional<Answered> done, boolean awaited) {}

    private record Answered(Command command, List<Happened> events) {}

    private record Happened(String name, Bytes body) {}

    private record Returned(Command command, Why refusal) {}

    private record Why(String code, String detail, String remedy) {}

    @Test
    void proc11ACarriedCommandKeepsItsKindAndOneOfNoKnownKindOrActionIsRefusedByType() {
        var mapper = RecordMapper.of(Carrier.class, ProcessPayload.getDescriptor());
        var declare = new SolverCommand.Declare(3, List.of());
        var asked = new Carrier(Optional.of(declare), Optional.empty(), Optional.empty(), true);
        ProcessPayload sound = mapper.write(asked, ProcessPayload.newBuilder()).build();
        assertThat(mapper.read(sound)).isEqualTo(asked);
        assertThat(sound.getAsk().getKind()).isEqualTo(Kind.SOLVER.number());

        for (Consumer<AnyCommand.Builder> wrong : List.<Consumer<AnyCommand.Builder>>of(
                any -> any.setKind(4_000),
                any -> any.setKind(0),
                any -> any.setAction("Commit"),
                AnyCommand.Builder::clear)) {
            var damaged = sound.toBuilder();
            wrong.accept(damaged.getAskBuilder());
            assertThatThrownBy(() -> mapper.read(damaged.build())).isInstanceOf(UnknownActionException.class);
        }
        var foreign = sound.toBuilder();
        foreign.getAskBuilder().setUnknownFields(FOREIGN);
        assertThatThrownBy(() -> mapper.read(foreign.build())).hasMessageContaining("unknown fields");
    }

    @Test
    void anEntryOfNegativeNumbersIsCorrupt() throws InvalidProtocolBufferException {
        var draft = new Draft(
                0,
                0,
                0,
                Optional.of(Law.FIRST),
                new Input.Tick(1),
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        Entry sound = Entry.parseFrom(
                EntryCodec.seal(ACCOUNT, draft, ACCOUNT.hash()).stored().toArray());
        for (Entry entry : List.of(
                sound.toBuilder().setSlot(-1).build(),
                sound.toBuilder().setEpoch(-1).build(),
                sound.toBuilder().setTimestampMillis(-1).build())) {
            assertThatThrownBy(() -> EntryCodec.read(ACCOUNT, Bytes.of(entry.toByteArray())))
                    .isInstanceOf(CorruptEntryException.class);
        }
    }
}
