package computer.autonet.adapter.wasm;

/** The rules by which a module is checked and charged. */
enum Metering {
    /** Released: logs replay only if a program's gas, and which modules run, never change (PROG-09). */
    LEGACY_PROGRAM,

    /** The same gas, but a module that could change the meter or exhaust a node's memory is refused (PROG-24). */
    PROGRAM,

    /** Deadlines rely on the time per unit of gas, so what is slow costs more or is refused (GRPO-11). */
    ENVIRONMENT
}
