package computer.autonet.terminal;

/** A command that can work without a network. Unless its flags ask for one, no profile is read (INVITE-12). */
public interface LocalByDefault {
    /** Whether the parsed flags ask for a network. */
    boolean usesNetwork();
}
