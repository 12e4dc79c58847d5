package computer.autonet.terminal;

/** A command that works without a network unless its flags ask for one. Until they do, no profile is read (INVITE-12). */
public interface LocalByDefault {
    /** Whether the parsed flags ask for a network. */
    boolean usesNetwork();
}
