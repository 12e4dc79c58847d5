package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Bytes;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.v1.BouncedCommand;
import computer.autonet.v1.DoneCommand;
import computer.autonet.v1.ProcessMessage;
import computer.autonet.v1.ProcessPayload;
import computer.autonet.v1.RefusalDetail;
import java.util.ArrayList;
import java.util.List;

/** Messages between processes, and refusals, in protobuf. */
public final class PayloadCodec {
    private PayloadCodec() {}

    public static Bytes encode(Input.FromProcess message) {
        return Bytes.of(toProto(message).toByteArray());
    }

    /** @throws CodecException if the bytes are no message between processes */
    public static Input.FromProcess decode(Bytes bytes) {
        try {
            return fromProto(ProtoParser.parse(ProcessMessage.parser(), bytes.toArray()));
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are no message between processes", e);
        }
    }

    static ProcessMessage toProto(Input.FromProcess message) {
        return ProcessMessage.newBuilder()
                .setSource(Ids.toProto(message.source()))
                .setSlot(message.slot())
                .setIndex(message.index())
                .setSentMillis(message.sentMillis())
                .setEntryHash(Ids.bytes(message.entryHash()))
                .setSequence(message.sequence())
                .setPayload(toProto(message.payload()))
                .build();
    }

    static Input.FromProcess fromProto(ProcessMessage message) {
        return new Input.FromProcess(
                Ids.fromProto(message.getSource()),
                message.getSlot(),
                message.getIndex(),
                message.getSentMillis(),
                Ids.hash(message.getEntryHash()),
                message.getSequence(),
                payload(message.getPayload()));
    }

    static ProcessPayload toProto(Payload payload) {
        var proto = ProcessPayload.newBuilder();
        if (payload instanceof Payload.Ask ask) {
            proto.setAsk(KindCodec.anyCommand(ask.command())).setAwaited(ask.awaited());
        } else if (payload instanceof Payload.Done done) {
            KindCodec<?, ?, ?> receiver = KindCodec.ofCommand(done.command());
            proto.setDone(DoneCommand.newBuilder()
                    .setCommand(KindCodec.anyCommand(done.command()))
                    .addAllEvents(done.events().stream().map(receiver::anyEvent).toList()));
        } else {
            Payload.Bounce bounce = (Payload.Bounce) payload;
            proto.setBounce(BouncedCommand.newBuilder()
                    .setCommand(KindCodec.anyCommand(bounce.command()))
                    .setRefusal(toProto(bounce.refusal())));
        }
        return proto.build();
    }

    static Payload payload(ProcessPayload proto) {
        if (proto.getAwaited() && !proto.hasAsk()) {
            throw new CodecException("an answer is awaited to what asks nothing");
        }
        return switch (proto.getVariantCase()) {
            case ASK -> new Payload.Ask(KindCodec.command(proto.getAsk()), proto.getAwaited());
            case DONE -> done(proto.getDone());
            case BOUNCE ->
                new Payload.Bounce(
                        KindCodec.command(proto.getBounce().getCommand()),
                        refusal(proto.getBounce().getRefusal()));
            case VARIANT_NOT_SET -> throw new CodecException("a message between processes carries nothing");
        };
    }

    /** Who answers a command is of its kind, and so is what it recorded. */
    private static Payload.Done done(DoneCommand proto) {
        Command command = KindCodec.command(proto.getCommand());
        KindCodec<?, ?, ?> codec = KindCodec.ofCommand(command);
        List<Event> events = new ArrayList<>();
        proto.getEventsList().forEach(event -> events.add(codec.event(event)));
        return new Payload.Done(command, events);
    }

    public static RefusalDetail toProto(Refusal refusal) {
        return RefusalDetail.newBuilder()
                .setCode(refusal.code().name())
                .setDetail(refusal.detail())
                .setRemedy(refusal.remedy())
                .build();
    }

    /** @throws CodecException if the code is unknown here */
    public static Refusal refusal(RefusalDetail proto) {
        try {
            return new Refusal(Code.valueOf(proto.getCode()), proto.getDetail(), proto.getRemedy());
        } catch (IllegalArgumentException e) {
            throw new CodecException("unknown refusal code '" + proto.getCode() + "'", e);
        }
    }
}
