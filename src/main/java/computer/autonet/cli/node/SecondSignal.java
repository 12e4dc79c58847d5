package computer.autonet.cli.node;

import sun.misc.Signal;

/** Ends the program at once on a second Ctrl-C, while it is already stopping. Java itself would ignore that. */
final class SecondSignal {
    /** 128 and the number of SIGINT, as shells have it. */
    private static final int INTERRUPTED = 130;

    private SecondSignal() {}

    static void ends() {
        Signal.handle(new Signal("INT"), signal -> Runtime.getRuntime().halt(INTERRUPTED));
    }
}
