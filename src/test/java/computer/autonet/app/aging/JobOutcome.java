package computer.autonet.app.aging;

import computer.autonet.base.ProcessId;

/**
 * One of the {@link OtherJobs} that has ended as it should.
 *
 * @param kind a plural; jobs of one kind should cost alike
 * @param process its project or market
 * @param clientBytes the traffic of its owner and its holders
 */
record JobOutcome(String kind, ProcessId process, long clientBytes) {}
