package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;

/** Paths of the web console's pages.  */
public final class ConsolePaths {
    private ConsolePaths() {}

    public static String process(ProcessId id) {
        return "/console/#/process/" + id;
    }

    /** The page with an identity's earnings, stakes and penalties. */
    public static String identity(Hash address) {
        return "/console/#/identity/" + address.toHex();
    }

    /** How to open a page. Only an https gateway shares its address with the node's console. */
    public static String directions(HostPort gateway, String path) {
        return "run " + Program.called() + " console, or open "
                + (gateway.https() ? gateway + path : path + " on a node's HTTP port");
    }
}
