package computer.autonet.protocol.deployment;

/** Usage as a provider reports it. It is shown and never priced. */
public record ReplicaUsage(long cpuMillis, long requests, long bytes) {
    public static final ReplicaUsage NONE = new ReplicaUsage(0, 0, 0);

    boolean isNegative() {
        return cpuMillis < 0 || requests < 0 || bytes < 0;
    }

    public ReplicaUsage minus(ReplicaUsage earlier) {
        return new ReplicaUsage(cpuMillis - earlier.cpuMillis, requests - earlier.requests, bytes - earlier.bytes);
    }

    ReplicaUsage plus(ReplicaUsage other) {
        return new ReplicaUsage(
                saturatedSum(cpuMillis, other.cpuMillis),
                saturatedSum(requests, other.requests),
                saturatedSum(bytes, other.bytes));
    }

    private static long saturatedSum(long first, long second) {
        return first + Math.min(second, Long.MAX_VALUE - first);
    }
}
