package computer.autonet.ml.device;

import com.sun.jna.Pointer;

/**
 * What the engine needs of a vendor's library: one device's memory and one queue, whose commands run in order. Handles are longs, and
 * failures are thrown as {@link DeviceException}. Not thread-safe.
 */
interface Driver extends AutoCloseable {
    /** Holds the uploads of a typical step, so that none of them waits for the device. */
    int STAGING_BYTES = 16 << 20;

    /** No kernel has more arguments. */
    int MAX_ARGUMENTS = 32;

    /** Must precede the other calls whenever the calling thread may have changed. */
    default void enter() {}

    /** The memory that the engine may plan with. */
    long usableBytes();

    /** The number of multiprocessors. */
    int units();

    /** Whether it runs the programs that use {@code mma}. */
    boolean hasTensorCores();

    long allocate(long bytes);

    /** No pending command may use the buffer. */
    void free(long buffer);

    /** The {@link #STAGING_BYTES} of host memory through which all transfers pass. */
    Pointer staging();

    /** Starts a copy from the staging memory. */
    void write(long buffer, long offset, int staged, int bytes);

    /** Waits for all commands, and copies to the start of the staging memory. */
    void read(long buffer, long offset, int bytes);

    /** Compiles the program if this is its first use. */
    long kernel(KernelProgram program, String name);

    /**
     * Starts a grid of work-groups.
     *
     * @param values the bits of the first {@code count} arguments, whose sizes in bytes are {@code sizes}
     */
    void launch(long kernel, int lanes, int across, int down, int deep, long[] values, int[] sizes, int count);

    /** Waits for all commands. */
    void finish();

    /** Ignores errors, because a failed device is closed too. */
    @Override
    void close();
}
