/** Streams Parquet files. Apache Parquet decodes the metadata and the values; its own file reader would need Hadoop. */
@NullMarked
package computer.autonet.ml.data.table.parquet;

import org.jspecify.annotations.NullMarked;
