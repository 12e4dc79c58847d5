/** Predictions from local and published models, and an HTTP server with OpenAI's API (docs/inference/serving.md). */
@NullMarked
package computer.autonet.service.serve;

import org.jspecify.annotations.NullMarked;
