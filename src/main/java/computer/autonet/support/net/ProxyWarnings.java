package computer.autonet.support.net;

import java.util.function.Consumer;

/** Where warnings about the process's proxy variables go. The library logs them, and the program prints them. */
public final class ProxyWarnings {
    private static volatile Consumer<String> receiver =
            line -> System.getLogger(ProxyWarnings.class.getName()).log(System.Logger.Level.WARNING, line);

    private ProxyWarnings() {}

    public static void sendTo(Consumer<String> printer) {
        receiver = printer;
    }

    static void report(String line) {
        receiver.accept(line);
    }
}
