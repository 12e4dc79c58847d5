/** The exam of language-model judges (docs/governance/judges.md). */
@NullMarked
package computer.autonet.service.exam;

import org.jspecify.annotations.NullMarked;
