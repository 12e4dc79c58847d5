/** Packs, verifies and supervises workloads, and serves their two sockets (docs/network/cloud.md). */
@NullMarked
package computer.autonet.adapter.workload;

import org.jspecify.annotations.NullMarked;
