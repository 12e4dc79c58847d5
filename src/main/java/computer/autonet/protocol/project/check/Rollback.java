package computer.autonet.protocol.project.check;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.MemberKey;
import java.util.Optional;

/**
 * The cause of a withdrawal in a project with checkers (CHECK-07).
 *
 * @param task the one with the forged or unverified update
 * @param forger empty if the update was only unverified
 */
public record Rollback(ProcessId task, Optional<MemberKey> forger) {}
