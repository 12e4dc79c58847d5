package computer.autonet.protocol.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;

/** An address on a bridge's chain that gets the royalty, such as a project token. */
public record ChainBeneficiary(ProcessId bridge, Bytes address) {}
