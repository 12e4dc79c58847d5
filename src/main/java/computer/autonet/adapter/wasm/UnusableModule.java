package computer.autonet.adapter.wasm;

/**
 * A module from which no program can be made. The message gives the cause and the remedy. It is part of the program's log, so
 * neither it nor the page that it names may change.
 */
final class UnusableModule extends Exception {
    private static final long serialVersionUID = 1L;

    UnusableModule(String found, String remedy) {
        super(found + "; " + remedy);
    }
}
