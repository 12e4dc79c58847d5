/** The files and batches that a server keeps on disk, behind OpenAI's API (docs/spec/server-batches.md). */
@NullMarked
package computer.autonet.service.stored;

import org.jspecify.annotations.NullMarked;
