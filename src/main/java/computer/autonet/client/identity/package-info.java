/** Looks up Auto IDs and verifies their certificate chains (docs/network/identity.md). */
@NullMarked
package computer.autonet.client.identity;

import org.jspecify.annotations.NullMarked;
