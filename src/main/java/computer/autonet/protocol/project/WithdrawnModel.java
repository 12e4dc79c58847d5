package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;

/** A published model that a trial withdrew, because it is false or was trained from a false one (CHAL-06). */
public record WithdrawnModel(int round, ProcessId trial) {}
