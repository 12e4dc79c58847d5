package computer.autonet.app.aging;

/** What one action took. {@code heapBytes} is 0 if it was not measured. */
record Cost(long cpuNanos, long bytes, long heapBytes) {}
