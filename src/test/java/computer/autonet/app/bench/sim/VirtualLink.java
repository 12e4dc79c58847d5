package computer.autonet.app.bench.sim;

/** One direction of a machine's network link. Concurrent transfers share it packet by packet. */
final class VirtualLink {
    static final int PACKET_BYTES = 64 * 1024;
    static final long LATENCY_MILLIS = 25;

    private final VirtualClock clock;
    private final int megabits;
    private long freeMicros;

    VirtualLink(VirtualClock clock, int megabits) {
        this.clock = clock;
        this.megabits = megabits;
    }

    /** Runs {@code sent} once the last byte has passed both links. The caller adds the latency, so that streams are pipelined. */
    void transfer(long bytes, VirtualLink receiver, Runnable sent) {
        long packet = Math.min(bytes, PACKET_BYTES);
        clock.at(
                Math.max(reserve(packet), receiver.reserve(packet)),
                packet == bytes ? sent : () -> transfer(bytes - packet, receiver, sent));
    }

    private long reserve(long bytes) {
        freeMicros = Math.max(freeMicros, clock.micros()) + (Byte.SIZE * bytes + megabits - 1) / megabits;
        return freeMicros;
    }
}
