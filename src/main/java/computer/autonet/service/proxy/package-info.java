/** A gateway on loopback that verifies the answers of another, for programs without a light client. */
@NullMarked
package computer.autonet.service.proxy;

import org.jspecify.annotations.NullMarked;
