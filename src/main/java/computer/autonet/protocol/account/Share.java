package computer.autonet.protocol.account;

import computer.autonet.base.Hash;

/**
 * One receiver's part of a divided balance.
 *
 * @param weight above zero
 */
public record Share(Hash owner, long weight) {}
