/** Streams rows from CSV, TSV, JSON Lines, xlsx and Parquet files, whatever their encoding, compression and dialect. */
@NullMarked
package computer.autonet.ml.data.table;

import org.jspecify.annotations.NullMarked;
