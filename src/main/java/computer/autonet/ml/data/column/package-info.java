/** What the cells of a column mean: numbers, dates and categories in the spellings that people use. */
@NullMarked
package computer.autonet.ml.data.column;

import org.jspecify.annotations.NullMarked;
