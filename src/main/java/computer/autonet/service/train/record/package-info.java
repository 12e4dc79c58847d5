/** Writes a finished model's folder with the record of its training, and verifies a folder against that record. */
@NullMarked
package computer.autonet.service.train.record;

import org.jspecify.annotations.NullMarked;
