package computer.autonet.lies;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.GetNetworkResponse;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a run has asked and been told. The lies follow from it, so a new field or call is lied about without a change here. */
final class Transcript {
    /** Lies about states and logs reach these answers consistently. */
    private static final Pattern DERIVED = Pattern.compile(
            "(Get(Process|Account|Project|Task|Solver|Coordinator|Aggregator|Proof)|Watch|ReadEntries)Response");

    /** The same field is falsified in at most this many processes of a kind. */
    private static final int PROCESSES = 2;

    private static final Genesis OTHER = Cast.genesis("another network");

    final Set<String> methods = new TreeSet<>();
    final Set<Message> answers = new LinkedHashSet<>();
    final Map<Hash, ProcessState<?>> states = new LinkedHashMap<>();
    final Map<ProcessId, Set<Event>> events = new LinkedHashMap<>();
    final List<Bytes> submitted = new ArrayList<>();

    /** @param everyDepth whether each false state comes at all depths, instead of at one */
    List<Lie> lies(SimulatedWorld old, Map<Hash, byte[]> blobs, boolean everyDepth) {
        List<Lie> lies = new ArrayList<>(List.of(new Lie.Replayed(old), otherNetwork()));
        for (String method : methods) {
            Stream.of(Status.UNAVAILABLE, Status.UNIMPLEMENTED)
                    .forEach(status -> lies.add(new Lie.Withheld(method, status)));
        }
        Set<String> seen = new HashSet<>();
        for (int number = 0; number < submitted.size(); number++) {
            if (seen.add(Effect.signed(submitted.get(number), new byte[0], 0).label())) {
                lies.add(new Lie.FalseReceipt(number));
                for (Code code : List.of(Code.NONCE_USED, Code.NONCE_GAP, Code.EXPIRED, Code.INSUFFICIENT_FUNDS)) {
                    lies.add(new Lie.FalseRefusal(number, code));
                }
            }
        }
        answers.stream()
                .filter(answer ->
                        !DERIVED.matcher(answer.getClass().getSimpleName()).matches())
                .flatMap(answer -> Stream.concat(Edit.of(answer).stream(), CraftedLies.about(answer, blobs))
                        .map(edit -> new Lie.FalseAnswer(answer.getClass(), edit)))
                .filter(lie -> seen.add(lie.name()))
                .forEach(lies::add);
        addStates(lies, everyDepth);
        addEvents(lies);
        events.forEach((process, shown) -> lies.addAll(CraftedLies.about(process, shown, blobs)));
        return lies;
    }

    private void addStates(List<Lie> lies, boolean everyDepth) {
        Map<String, Set<ProcessId>> seen = new HashMap<>();
        List<Lie.Depth> depths = List.of(Lie.Depth.values());
        for (ProcessState<?> state : states.values()) {
            if (state.nextSlot() > 0 && isNew(seen, "", state.id())) {
                lies.add(new Lie.Denied(state.id()));
            }
            for (Edit edit : Edit.of(StateCodec.domain(state))) {
                var lie = new Lie.FalseState(
                        state.id(), edit, depths.get(Math.floorMod(edit.name().hashCode(), depths.size())));
                if (isNew(seen, edit.name(), state.id()) && !lie.forged(state).equals(state)) {
                    (everyDepth ? depths : List.of(lie.depth()))
                            .forEach(depth -> lies.add(new Lie.FalseState(state.id(), edit, depth)));
                }
            }
        }
    }

    private void addEvents(List<Lie> lies) {
        Map<String, Set<ProcessId>> seen = new HashMap<>();
        events.forEach((process, shown) -> shown.forEach(event -> {
            var vocabulary = KindCodec.of(process.kind()).events();
            for (Edit edit : Edit.of(FalseLog.message(vocabulary, event))) {
                var lie = FalseLog.ofEvents(process, event.getClass(), edit);
                if (isNew(seen, lie.name(), process)
                        && !FalseLog.edited(vocabulary, event, edit).equals(event)) {
                    lies.add(lie);
                }
            }
        }));
    }

    private static boolean isNew(Map<String, Set<ProcessId>> seen, String edit, ProcessId process) {
        Set<ProcessId> earlier = seen.computeIfAbsent(process.kind() + edit, any -> new HashSet<>());
        return earlier.size() < PROCESSES && earlier.add(process);
    }

    private static Lie otherNetwork() {
        return new Lie.FalseAnswer(
                GetNetworkResponse.class,
                new Edit(
                        " of another network",
                        honest -> ((GetNetworkResponse) honest)
                                .toBuilder()
                                        .setNetworkId(Ids.bytes(OTHER.networkId()))
                                        .setName(OTHER.name())
                                        .setGenesis(ByteString.copyFromUtf8(GenesisCodec.toJson(OTHER)))
                                        .build()));
    }
}
