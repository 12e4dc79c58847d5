package computer.autonet.protocol.bridge;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;

/** The latest signature of a chain key on one topic. */
public record SignerVote(VoteTopic topic, Bytes signer, Hash digest, Bytes signature) {}
