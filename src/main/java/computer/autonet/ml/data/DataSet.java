package computer.autonet.ml.data;

import computer.autonet.port.training.GreyImages;
import java.util.Optional;

/**
 * A named set of labelled images.
 *
 * @param name as the user spelled it
 * @param examples what may be divided among the parties
 * @param test the set's own test part, where it has one
 */
public record DataSet(String name, GreyImages examples, Optional<GreyImages> test) {}
