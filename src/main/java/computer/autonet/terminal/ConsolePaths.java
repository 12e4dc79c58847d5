package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;

/** Paths of the web console's pages. A client does not know a node's HTTP address, so it prints only the path. */
public final class ConsolePaths {
    private ConsolePaths() {}

    public static String process(ProcessId id) {
        return "/console/#/process/" + id;
    }

    /** The page with an identity's earnings, stakes and penalties. */
    public static String identity(Hash address) {
        return "/console/#/identity/" + address.toHex();
    }
}
