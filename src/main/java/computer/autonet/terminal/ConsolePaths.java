package computer.autonet.terminal;

import computer.autonet.base.Hash;

/** Paths of the web console's pages. A client does not know a node's HTTP address, so it prints only the path. */
public final class ConsolePaths {
    private ConsolePaths() {}

    /** The page with an identity's earnings, stakes and penalties. */
    public static String identity(Hash address) {
        return "/console/#/identity/" + address.toHex();
    }
}
