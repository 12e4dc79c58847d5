package computer.autonet.protocol.solver;

import computer.autonet.base.ProcessId;

/**
 * The false answers for which one court has convicted a provider. Market, request and time are those of the latest.
 *
 * @param count at least 1
 */
public record ProviderConviction(ProcessId court, long count, ProcessId market, long request, long atMillis) {}
