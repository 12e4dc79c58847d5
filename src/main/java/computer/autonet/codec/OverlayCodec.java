package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.Letter;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.v1.Answer;
import computer.autonet.v1.NodeCard;
import computer.autonet.v1.Question;
import computer.autonet.v1.ServiceOffer;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What nodes of the overlay write to one another. */
public final class OverlayCodec {
    private OverlayCodec() {}

    public static computer.autonet.v1.Letter toProto(Letter letter) {
        return computer.autonet.v1.Letter.newBuilder()
                .setSender(Ids.bytes(letter.sender()))
                .setReceiver(Ids.bytes(letter.receiver()))
                .setWrittenMillis(letter.writtenMillis())
                .setQuestion(Ids.bytes(letter.question()))
                .setContent(Ids.bytes(letter.content()))
                .setSignature(Ids.bytes(letter.signature()))
                .build();
    }

    public static Letter fromProto(computer.autonet.v1.Letter proto) {
        return new Letter(
                Ids.bytes(proto.getSender()),
                Ids.bytes(proto.getReceiver()),
                proto.getWrittenMillis(),
                Ids.bytes(proto.getQuestion()),
                Ids.bytes(proto.getContent()),
                Ids.bytes(proto.getSignature()));
    }

    public static NodeCard toProto(Card card) {
        var proto = NodeCard.newBuilder()
                .setKey(Ids.bytes(card.key()))
                .setAddress(card.address().toString())
                .setZone(card.zone())
                .setIssuedMillis(card.issuedMillis())
                .setSignature(Ids.bytes(card.signature()));
        card.beacon().ifPresent(beacon -> proto.setBeacon(Ids.bytes(beacon)));
        card.offers().forEach(offer -> proto.addOffers(toProto(offer)));
        return proto.build();
    }

    public static ServiceOffer toProto(Announcement offer) {
        return ServiceOffer.newBuilder()
                .setService(offer.service())
                .setCapacity(offer.capacity())
                .setPrice(offer.price().toString())
                .build();
    }

    /** @throws IllegalArgumentException if its price is no amount */
    public static Announcement fromProto(ServiceOffer proto) {
        return new Announcement(proto.getService(), proto.getCapacity(), Amount.parseTokens(proto.getPrice()));
    }

    /** @throws CodecException if it names no place to answer at */
    public static Card fromProto(NodeCard proto) {
        try {
            return new Card(
                    Ids.bytes(proto.getKey()),
                    HostPort.parse(proto.getAddress()),
                    proto.getZone(),
                    proto.getBeacon().isEmpty() ? Optional.empty() : Optional.of(Ids.hash(proto.getBeacon())),
                    proto.getOffersList().stream().map(OverlayCodec::fromProto).toList(),
                    proto.getIssuedMillis(),
                    Ids.bytes(proto.getSignature()));
        } catch (IllegalArgumentException e) {
            throw new CodecException("a node record without an address: " + e.getMessage(), e);
        }
    }

    public static ByteString toProto(OverlayId place) {
        return ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(place.high())
                .putLong(place.low())
                .array());
    }

    /** @throws CodecException if there are not 16 bytes */
    public static OverlayId place(ByteString bytes) {
        if (bytes.size() != 2 * Long.BYTES) {
            throw new CodecException("a place has 16 bytes, not " + bytes.size());
        }
        ByteBuffer halves = bytes.asReadOnlyByteBuffer();
        return new OverlayId(halves.getLong(), halves.getLong());
    }

    /** @throws CodecException if the letter asks nothing */
    public static Question question(Bytes content) {
        try {
            return ProtoParser.parse(Question.parser(), content.toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("no question: " + e.getMessage(), e);
        }
    }

    /** @throws CodecException if the letter answers nothing */
    public static Answer answer(Bytes content) {
        try {
            return ProtoParser.parse(Answer.parser(), content.toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("no answer: " + e.getMessage(), e);
        }
    }
}
