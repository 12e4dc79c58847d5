package computer.autonet.agent;

import computer.autonet.base.CodedException;
import computer.autonet.terminal.Program;
import java.util.List;
import java.util.stream.Collectors;

/** A refusal that only the agent's owner can lift. */
public final class OwnerActionException extends CodedException {
    private static final long serialVersionUID = 1L;

    private final String command;

    /** @param words of the owner's command, after the program's name */
    public OwnerActionException(String code, String problem, List<String> words) {
        super(code, problem, "ask your owner, who can allow it with ownerCommand");
        command = Program.called() + " " + words.stream().map(Program::word).collect(Collectors.joining(" "));
    }

    /** Quoted for a shell. */
    public String command() {
        return command;
    }
}
