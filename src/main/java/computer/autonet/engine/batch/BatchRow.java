package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;

/**
 * One input of a job.
 *
 * @param maxUnits the most that it can be charged, which also stands for its share of the work; at least 1
 * @param answerBytes the most that its result adds to an answer
 * @param context stays on this machine
 */
public record BatchRow(Bytes input, int maxUnits, int answerBytes, Bytes context) {}
