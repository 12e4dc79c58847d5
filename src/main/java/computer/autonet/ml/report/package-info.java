/** Presents an evaluation to people: summary lines, warnings and the HTML report. */
@NullMarked
package computer.autonet.ml.report;

import org.jspecify.annotations.NullMarked;
