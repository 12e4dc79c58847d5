package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;

/**
 * A pass over a tree's rows that reports the keys below a revoked or recovered issuer. It takes several entries in a large tree.
 *
 * @param next the key of the next row
 * @param again whether another pass follows, because an issuer was revoked or recovered during this one
 */
public record IdSweep(Hash next, boolean again, long dueMillis) {}
