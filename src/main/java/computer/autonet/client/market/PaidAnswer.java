package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;

/** A provider's decrypted output, and what it costs. */
public record PaidAnswer(long request, Hash provider, int round, int units, Amount cost, Bytes output) {}
