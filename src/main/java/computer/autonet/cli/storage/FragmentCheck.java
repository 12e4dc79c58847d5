package computer.autonet.cli.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.Ids;
import computer.autonet.port.BlobException;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.StripeEncoder;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.terminal.Session;
import computer.autonet.v1.SpreadBlob;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Recomputes the root and size of a blob's fragments from its content, because no log or claim records them. It holds one stripe at a time. */
final class FragmentCheck extends OutputStream {
    private final Session session;
    private final BlobId id;
    private final StripeEncoder encoder;
    private int stripes;

    private FragmentCheck(BlobOwner payer, SpreadBlob form, Compression compression) {
        this.session = payer.session();
        this.id = new BlobId(Ids.hash(form.getId()));
        try {
            var layout = new Layout(form.getSize(), AgreementGroup.policy(form));
            this.encoder = new StripeEncoder(
                    new Claim(
                            payer.key().identity(),
                            Optional.empty(),
                            id,
                            layout.size(),
                            Optional.of(layout.policy()),
                            0,
                            Optional.empty(),
                            0,
                            Bytes.EMPTY,
                            form.getCutsList(),
                            Zones.ANY,
                            false),
                    compression);
        } catch (IllegalArgumentException e) {
            throw session.client().lie("shows an impossible layout for blob " + id + " (" + e.getMessage() + ")");
        }
    }

    /** Downloads the blob, and fails unless it encodes to the fragments that the gateway has described. */
    static void require(BlobOwner payer, FileTransfer transfer, SpreadBlob form, Compression compression) {
        var check = new FragmentCheck(payer, form, compression);
        transfer.fetch(check.id, 0, 0, check);
        Manifest real = check.manifest();
        if (!Ids.bytes(real.root()).equals(form.getRoot()) || real.layout().size() != form.getStored()) {
            RefusedException lie =
                    payer.session().client().lie("shows fragments that do not follow from blob " + check.id);
            throw new RefusedException(
                    lie.code(),
                    lie.detail(),
                    real.isPacked()
                            ? "use another gateway; if a node with another Zstandard version compressed the blob, use your own with --trust-gateway"
                            : lie.remedy());
        }
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        try {
            encode(encoder.add(Arrays.copyOfRange(bytes, from, from + length)));
        } catch (BlobException e) {
            throw falseContent();
        }
    }

    private Manifest manifest() {
        try {
            encode(encoder.rest());
            return encoder.manifest();
        } catch (BlobException e) {
            throw falseContent();
        }
    }

    private void encode(List<byte[]> complete) {
        complete.forEach(stripe -> encoder.code(stripes++, stripe));
    }

    private RefusedException falseContent() {
        return session.client().lie("sent a false size or content for blob " + id);
    }
}
