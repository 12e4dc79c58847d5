/** The isolation of untrusted workloads (docs/network/cloud.md). */
@NullMarked
package computer.autonet.port.workload;

import org.jspecify.annotations.NullMarked;
