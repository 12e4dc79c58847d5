/** The exam of language-model judges (docs/judge-exam.md). */
@NullMarked
package computer.autonet.service.exam;

import org.jspecify.annotations.NullMarked;
