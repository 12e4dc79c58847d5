/** Interfaces and values for erasure-coded blob storage. */
@NullMarked
package computer.autonet.port.storage;

import org.jspecify.annotations.NullMarked;
