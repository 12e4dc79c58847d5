package computer.autonet.cassandra;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.cassandra.service.CassandraDaemon;

/**
 * One Cassandra node on the loopback address, for tests and for clusters on one machine. Its commit log is synced before a
 * write is acknowledged. Arguments: directory, port for clients, ports for nodes: its own first, and those of the others where
 * it is one of several. Ends when its standard input does, so that it never outlives the process that started it.
 */
public final class CassandraNode {
    private CassandraNode() {}

    public static void main(String[] args) throws Exception {
        Path directory = Files.createDirectories(Path.of(args[0])).toAbsolutePath();
        Path settings = directory.resolve("cassandra.yaml");
        List<Integer> nodes =
                Arrays.stream(args).skip(2).map(Integer::valueOf).toList();
        Files.writeString(settings, yaml(directory, Integer.parseInt(args[1]), nodes));
        System.setProperty("cassandra.config", settings.toUri().toString());
        System.setProperty("cassandra.storagedir", directory.toString());
        System.setProperty("cassandra-foreground", "yes");
        System.setProperty("cassandra.jmx.local.port", "0");
        System.setProperty("cassandra.superuser_setup_delay_ms", "0");
        // On one machine the nodes hear of each other soon; of one alone there is nothing to hear.
        System.setProperty("cassandra.ring_delay_ms", nodes.size() == 1 ? "0" : "3000");
        if (nodes.size() == 1) {
            System.setProperty("cassandra.skip_wait_for_gossip_to_settle", "0");
            System.setProperty("cassandra.load_ring_state", "false");
        }
        // Every node has its own, and with as many copies as nodes it does not matter which.
        System.setProperty("cassandra.initial_token", nodes.size() == 1 ? "0" : nodes.get(0).toString());
        Thread parent = new Thread(CassandraNode::endWithParent, "parent-watch");
        parent.setDaemon(true);
        parent.start();
        coarsenTimers();
        CassandraDaemon.main(new String[0]);
    }

    /**
     * Idle workers of Cassandra look for work every few microseconds, which under a light load takes as much of the processor as the
     * work. Linux may let the timers of this thread, and of all that it starts, run a millisecond late (proc(5), timerslack_ns).
     */
    private static void coarsenTimers() {
        try {
            Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
            Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1000000");
        } catch (IOException notLinux) {
            // It works the same with exact timers.
        }
    }

    private static void endWithParent() {
        try {
            while (System.in.read() >= 0) {
                // Nothing is said on this pipe; only its end matters.
            }
        } catch (IOException closed) {
            // A broken pipe means the same as its end.
        }
        System.exit(0);
    }

    private static String yaml(Path directory, int clients, List<Integer> nodes) {
        String seeds = nodes.stream().sorted().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return """
            cluster_name: autonet
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            num_tokens: 1
            endpoint_snitch: SimpleSnitch
            listen_address: 127.0.0.1
            storage_port: %2$d
            rpc_address: 127.0.0.1
            native_transport_port: %1$d
            start_native_transport: true
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters: [ { seeds: "%4$s" } ]
            # All of a ring begin with nothing.
            auto_bootstrap: false
            # Acknowledged = on disk: a write is answered after its sync; concurrent writes share one.
            commitlog_sync: batch
            commitlog_segment_size: 8MiB
            commitlog_disk_access_mode: mmap
            data_file_directories: [ "%3$s/data" ]
            commitlog_directory: "%3$s/commitlog"
            saved_caches_directory: "%3$s/saved_caches"
            hints_directory: "%3$s/hints"
            cdc_raw_directory: "%3$s/cdc_raw"
            # Small, because it shares a machine with the nodes that use it.
            memtable_heap_space: 64MiB
            memtable_offheap_space: 64MiB
            key_cache_size: 4MiB
            counter_cache_size: 1MiB
            file_cache_size: 32MiB
            native_transport_max_threads: 16
            concurrent_reads: 4
            concurrent_writes: 8
            concurrent_compactors: 1
            auto_snapshot: false
            # Less than a node waits for a write (journal-cassandra.conf): none takes effect after that.
            write_request_timeout: 5s
            read_request_timeout: 10s
            # Longer than anybody contends: a taker of a lease that is turned away earlier does not know whether it has it.
            cas_contention_timeout: 10s
            """.formatted(clients, nodes.get(0), directory, seeds);
    }
}
