package computer.autonet.protocol.autoid;

import computer.autonet.base.ProcessId;

/** An organisation that is told when an Auto ID's key ends, with the slot that recorded it. */
public record IdWatcher(ProcessId organisation, long slot) {}
