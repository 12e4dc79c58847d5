/** Streams the sheets of Office Open XML workbooks (ECMA-376). */
@NullMarked
package computer.autonet.ml.data.table.xlsx;

import org.jspecify.annotations.NullMarked;
