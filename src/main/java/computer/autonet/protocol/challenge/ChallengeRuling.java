package computer.autonet.protocol.challenge;

import computer.autonet.protocol.process.Command;

/** A command that brings a court's verdict, exactly once for each admitted challenge (COURT-09). */
public interface ChallengeRuling extends Command {
    ChallengeRuling with(ChallengeVerdict verdict);
}
