package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.CertifiedSnapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What follows from all logs up to one certificate (CERT-19). The certificate's roots cover the states, and so how many
 * messages are under way. Only a checksum covers which they are, so a member takes none but its own.
 *
 * @param number of that certificate
 */
public record LogsSnapshot(long number, List<ProcessState<?>> states, List<UnderWay> underWay) {
    public LogsSnapshot {
        states = List.copyOf(states);
        underWay = List.copyOf(underWay);
    }

    /** The hashes of the messages that one log has sent and another has not received yet, in their order. */
    public record UnderWay(ProcessId source, ProcessId receiver, List<Hash> messages) {
        public UnderWay {
            messages = List.copyOf(messages);
        }
    }

    /** Whether it has as many messages for each sender and receiver as the one has sent and the other has not received. */
    public boolean hasAllUnderWay() {
        Map<List<ProcessId>, Long> open = new HashMap<>();
        for (ProcessState<?> state : states) {
            state.sent().forEach((receiver, last) -> open.merge(List.of(state.id(), receiver), last, Long::sum));
            state.received().forEach((source, last) -> open.merge(List.of(source, state.id()), -last, Long::sum));
        }
        underWay.forEach(way -> open.merge(List.of(way.source, way.receiver), (long) -way.messages.size(), Long::sum));
        return open.values().stream().allMatch(missing -> missing == 0);
    }

    /** An {@code autonet.v1.CertifiedSnapshot} after its SHA-256; nothing if the states have more than so many bytes. */
    public Optional<byte[]> encode(long mostBytes) {
        var proto = CertifiedSnapshot.newBuilder().setNumber(number);
        long size = 0;
        for (ProcessState<?> state : states) {
            ByteString bytes = StateCodec.toProto(state).toByteString();
            size += bytes.size();
            if (size > mostBytes) {
                return Optional.empty();
            }
            proto.addStates(bytes);
        }
        underWay.forEach(way -> proto.addUnderWay(CertifiedSnapshot.UnderWay.newBuilder()
                .setSource(Ids.toProto(way.source))
                .setReceiver(Ids.toProto(way.receiver))
                .addAllMessages(way.messages.stream().map(Ids::bytes).toList())));
        byte[] content = proto.build().toByteArray();
        return Optional.of(ByteBuffer.allocate(Hash.SIZE + content.length)
                .put(Hash.digest(content).toArray())
                .put(content)
                .array());
    }

    /** @throws CodecException if the bytes are damaged */
    public static LogsSnapshot decode(byte[] bytes) {
        CertifiedSnapshot proto = parse(bytes);
        return new LogsSnapshot(
                proto.getNumber(),
                proto.getStatesList().stream()
                        .<ProcessState<?>>map(state -> StateCodec.decode(Ids.bytes(state)))
                        .toList(),
                proto.getUnderWayList().stream()
                        .map(way -> new UnderWay(
                                Ids.fromProto(way.getSource()),
                                Ids.fromProto(way.getReceiver()),
                                way.getMessagesList().stream().map(Ids::hash).toList()))
                        .toList());
    }

    private static CertifiedSnapshot parse(byte[] bytes) {
        byte[] content = Arrays.copyOfRange(bytes, Math.min(Hash.SIZE, bytes.length), bytes.length);
        if (!Hash.digest(content).equals(Hash.of(Arrays.copyOf(bytes, Hash.SIZE)))) {
            throw new CodecException("its checksum is wrong");
        }
        try {
            return CertifiedSnapshot.parseFrom(content);
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are not a snapshot", e);
        }
    }
}
