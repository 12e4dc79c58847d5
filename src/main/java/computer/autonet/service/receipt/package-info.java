/** Cuts receipts out of a bought file, and verifies receipts and whole files (docs/spec/receipts.md). */
@NullMarked
package computer.autonet.service.receipt;

import org.jspecify.annotations.NullMarked;
