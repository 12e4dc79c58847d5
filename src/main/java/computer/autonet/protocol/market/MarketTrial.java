package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;

/** A challenged answer that awaits its verdict. */
public record MarketTrial(Hash provider, Hash buyer, Hash challenger, Amount cost) {}
