/** Commands for blobs, storage providers and the overlay network. */
@NullMarked
package computer.autonet.cli.storage;

import org.jspecify.annotations.NullMarked;
