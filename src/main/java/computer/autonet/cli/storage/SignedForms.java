package computer.autonet.cli.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.terminal.Session;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import java.util.List;
import java.util.Optional;

/** Reads how a blob is stored. No log records that, so a client that verifies compares it with the owners' signed claims. */
final class SignedForms {
    private SignedForms() {}

    /** The blob under each policy by which it is stored. */
    static List<SpreadBlob> read(Session session, BlobId id) {
        boolean verifies = session.client().verifies();
        var request = StatBlobRequest.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setWithReleases(verifies)
                .build();
        List<SpreadBlob> forms =
                session.await(session.gateway().statBlob(request)).getBlobsList();
        for (SpreadBlob form : forms) {
            if (!form.getId().equals(request.getId())
                    || (verifies && !form.getClaimsList().stream().allMatch(claim -> isSigned(session, form, claim)))) {
                throw session.client().lie("describes blob " + id + " differently from its owners' claims");
            }
        }
        return forms;
    }

    private static boolean isSigned(Session session, SpreadBlob form, SpreadBlob.Claim shown) {
        return claim(session, Ids.bytes(shown.getKeep()), form)
                .filter(claim -> Ids.bytes(claim.owner().address()).equals(shown.getOwner())
                        && claim.untilMillis() == shown.getUntilMillis()
                        && claim.agreement()
                                .map(Hash::bytes)
                                .orElse(Bytes.EMPTY)
                                .equals(Ids.bytes(shown.getAgreement())))
                .isPresent();
    }

    /** The signed claim, if it is valid and asks for this form. */
    static Optional<Claim> claim(Session session, Bytes signed, SpreadBlob form) {
        return StorageCodec.claim(
                                signed,
                                session.await(session.client().network()).id())
                        instanceof StorageCodec.Read.Valid<Claim> valid
                ? Optional.of(valid.value())
                        .filter(claim -> Ids.bytes(claim.blob().hash()).equals(form.getId())
                                && claim.size() == form.getSize()
                                && claim.zones().names().equals(form.getZonesList())
                                && claim.policy()
                                        .filter(policy ->
                                                policy.data() == form.getData() && policy.parity() == form.getParity())
                                        .isPresent())
                : Optional.empty();
    }
}
