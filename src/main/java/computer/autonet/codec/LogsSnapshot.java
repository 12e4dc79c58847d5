package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.CertifiedSnapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * What follows from all logs up to one certificate (CERT-19). The certificate's roots cover the states, and so how many
 * messages are under way.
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

    /** An {@code autonet.v1.CertifiedSnapshot} after its SHA-256. It leaves out the states, which are stored one by one. */
    public byte[] manifest() {
        var proto = CertifiedSnapshot.newBuilder().setNumber(number);
        underWay.forEach(way -> proto.addUnderWay(CertifiedSnapshot.UnderWay.newBuilder()
                .setSource(Ids.toProto(way.source))
                .setReceiver(Ids.toProto(way.receiver))
                .addAllMessages(way.messages.stream().map(Ids::bytes).toList())));
        byte[] content = proto.build().toByteArray();
        return ByteBuffer.allocate(Hash.SIZE + content.length)
                .put(Hash.digest(content).toArray())
                .put(content)
                .array();
    }

    /** @throws CodecException if the bytes are damaged */
    public static LogsSnapshot ofManifest(byte[] bytes) {
        return of(parse(bytes), List.of());
    }

    /**
     * Reads the file of earlier releases: a manifest that includes all states.
     *
     * @throws CodecException if the bytes are damaged
     */
    public static LogsSnapshot ofLegacyFile(byte[] bytes) {
        CertifiedSnapshot proto = parse(bytes);
        return of(
                proto,
                proto.getStatesList().stream()
                        .<ProcessState<?>>map(state -> StateCodec.decode(Ids.bytes(state)))
                        .toList());
    }

    private static LogsSnapshot of(CertifiedSnapshot proto, List<ProcessState<?>> states) {
        return new LogsSnapshot(
                proto.getNumber(),
                states,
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
            return ProtoParser.parse(CertifiedSnapshot.parser(), content);
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are not a snapshot", e);
        }
    }
}
