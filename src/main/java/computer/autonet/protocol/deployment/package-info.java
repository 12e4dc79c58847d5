/** The rules of a deployment: approval, leases and billing (docs/spec/deployment.md). */
@NullMarked
package computer.autonet.protocol.deployment;

import org.jspecify.annotations.NullMarked;
