package computer.autonet.codec;

import computer.autonet.base.Hash;
import computer.autonet.protocol.process.BindableAct;
import computer.autonet.protocol.process.Command;

/** A vote with the digest that its message names (MSG-30). Submit it like any command; the log holds the vote itself. */
public record BoundCommand(BindableAct act, Hash digest) implements Command {}
