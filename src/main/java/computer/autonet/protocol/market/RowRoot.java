package computer.autonet.protocol.market;

import computer.autonet.base.Hash;

/** The root of the Merkle tree over an answer's rows, and the number of its leaves (MARKET-33). The rules read neither. */
public record RowRoot(Hash root, int count) {}
