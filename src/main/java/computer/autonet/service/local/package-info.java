/** Hosts a private network inside one JVM, without actors or sockets. */
@NullMarked
package computer.autonet.service.local;

import org.jspecify.annotations.NullMarked;
