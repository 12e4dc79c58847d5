package computer.autonet.engine.batch;

import java.util.Iterator;

/** The results of a job's rows, in order. They can be read once. */
public record BatchResults(RowSpool rows, Iterator<RowResult> results) {}
