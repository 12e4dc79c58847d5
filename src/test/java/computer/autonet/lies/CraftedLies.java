package computer.autonet.lies;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.StatBlobResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lies that no change of one field gives, because several parts must fit together. */
final class CraftedLies {
    private CraftedLies() {}

    /** @param shown the events of this process that the honest run has read */
    static List<Lie> about(ProcessId process, Set<Event> shown, Map<Hash, byte[]> blobs) {
        List<Lie> lies = new ArrayList<>();
        for (Event event : shown) {
            if (event instanceof TaskEvent.Opened opened) {
                lies.add(craftedBase(
                        process, Tables.at(blobs, opened.terms().base().hash())));
            } else if (event instanceof TaskEvent.CommitsClosed) {
                lies.add(early(process, TaskEvent.Opened.class, List.of(event)));
            } else if (event instanceof TaskEvent.TruthsClosed) {
                lies.add(early(
                        process,
                        TaskEvent.CommitsClosed.class,
                        Stream.concat(
                                        shown.stream().filter(TaskEvent.TruthRevealed.class::isInstance),
                                        Stream.of(event))
                                .toList()));
            } else if (event instanceof FederationEvent.Begun) {
                lies.add(new FalseLog(process, "with the liar's key in a Join", CraftedLies::withLiarsKey));
            }
        }
        return lies;
    }

    /** Answers that make storage cost far more, yet less than the payer has. */
    static Stream<Edit> about(Message answer, Map<Hash, byte[]> blobs) {
        if (answer instanceof GetOverlayResponse overlay) {
            var dear = overlay.toBuilder();
            dear.getSelfBuilder().getOffersBuilder(0).setPrice("1000000");
            return Stream.of(new Edit(" with an exorbitant price", honest -> dear.build()));
        }
        if (answer instanceof StatBlobResponse stat && stat.getBlobsCount() > 0) {
            var wide = stat.toBuilder()
                    .setBlobs(
                            0,
                            MockGateway.form(
                                    Tables.at(blobs, Ids.hash(stat.getBlobs(0).getId())), new Policy(1, 63)));
            return Stream.of(new Edit(" with 64 copies", honest -> wide.build()));
        }
        return Stream.empty();
    }

    private static Lie early(ProcessId task, Class<? extends Event> after, List<Event> later) {
        return FalseLog.ofEvents(
                task,
                after,
                " and the next phase at once",
                event -> Stream.<Event>concat(Stream.of(event), later.stream()).toList());
    }

    /** The model can be downloaded and trained: only its last parameter differs. */
    private static Lie craftedBase(ProcessId task, byte[] real) {
        byte[] model = real.clone();
        Arrays.fill(model, model.length - Float.BYTES, model.length, (byte) 0x3f);
        Map<ByteString, ByteString> ids = Map.of(Ids.bytes(Hash.digest(real)), Ids.bytes(Hash.digest(model)));
        return FalseLog.ofEvents(task, TaskEvent.Opened.class, Edit.replacing(".terms.base crafted", ids))
                .serving(model);
    }

    /** Bob's signature no longer fits. The log ends after the joins, because later messages name the true session. */
    private static Optional<Draft> withLiarsKey(Draft real) {
        if (!(real.input() instanceof Input.Signed signed && signed.command() instanceof FederationCommand.Join join)) {
            return Optional.empty();
        }
        if (!signed.sender().equals(Cast.key("bob").identity())) {
            return Optional.of(real);
        }
        Bytes raw = Bytes.of(text(signed.raw())
                .replace(text(join.key()), text(Cast.LIARS_KEY.publicKey()))
                .getBytes(ISO_8859_1));
        return Optional.of(
                FalseLog.with(real, ((MessageCodec.Accepted) MessageCodec.parse(raw)).input(), real.events()));
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), ISO_8859_1);
    }
}
