/** Chat models that judge and write in this process (docs/governance/judges.md). */
@NullMarked
package computer.autonet.service.judge;

import org.jspecify.annotations.NullMarked;
