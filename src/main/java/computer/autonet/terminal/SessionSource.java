package computer.autonet.terminal;

/** A network that opens its own sessions, with the pins and proofs of a profile. */
public interface SessionSource {
    Session open();
}
