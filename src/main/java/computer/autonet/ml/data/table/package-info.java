/** Streams rows from CSV, TSV and JSON Lines files, whatever their encoding, compression and dialect. */
@NullMarked
package computer.autonet.ml.data.table;

import org.jspecify.annotations.NullMarked;
