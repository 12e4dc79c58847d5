/** Long-running services: a node, a worker, a model server and a cloud provider. None of them parses a command line. */
@NullMarked
package computer.autonet.service;

import org.jspecify.annotations.NullMarked;
