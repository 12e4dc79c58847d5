package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;

/**
 * A published model that is false or unverified, or was trained from such a model (CHAL-06, CHECK-07).
 *
 * @param trial the trial that withdrew it; with checkers, the task whose update failed its check
 */
public record WithdrawnModel(int round, ProcessId trial) {}
