package computer.autonet.protocol.market;

import computer.autonet.base.Amount;

/** A lock that a provider has added to its stake, with what is left in it. */
public record RaisedLock(long lock, Amount amount) {}
