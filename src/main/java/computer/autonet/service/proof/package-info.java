/** The receipt for one bought row or request, and the part of its check that needs no model (docs/spec/receipts.md). */
@NullMarked
package computer.autonet.service.proof;

import org.jspecify.annotations.NullMarked;
