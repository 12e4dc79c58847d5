package computer.autonet.protocol.challenge;

import computer.autonet.base.ProcessId;

/** The final result of a challenge's trial, after all appeals. */
public record ChallengeVerdict(ProcessId trial, ChallengeOutcome outcome) {}
