/** {@code autonet serve}: an HTTP server with OpenAI's API (docs/serving.md). */
@NullMarked
package computer.autonet.app.serve;

import org.jspecify.annotations.NullMarked;
