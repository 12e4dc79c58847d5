package computer.autonet.protocol.trial;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * A piece of evidence: what a party says, and what it shows.
 *
 * @param image whether the party declares the blob an image, which judges must see (TRIAL-12)
 */
public record Exhibit(Hash party, String text, Optional<BlobId> blob, boolean image) {}
