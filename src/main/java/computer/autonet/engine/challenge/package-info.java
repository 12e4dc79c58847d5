/** Files challenges, and judges them by computation (docs/challenges.md). */
@NullMarked
package computer.autonet.engine.challenge;

import org.jspecify.annotations.NullMarked;
