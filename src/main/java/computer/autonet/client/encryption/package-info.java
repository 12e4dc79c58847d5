/** Encrypts blobs to their readers, and finds the readers' keys. */
@NullMarked
package computer.autonet.client.encryption;

import org.jspecify.annotations.NullMarked;
