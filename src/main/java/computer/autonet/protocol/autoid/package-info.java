/** Trees of stable identities, with their keys, allowances and authorisations (docs/spec/autoid.md). */
@NullMarked
package computer.autonet.protocol.autoid;

import org.jspecify.annotations.NullMarked;
