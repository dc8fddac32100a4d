package io.carillon.check.judge;

/**
 * The recovery time of a fault.
 *
 * @param kind in the word of the command line
 * @param recovered whether all publishers were acknowledged again before the next fault, or the end
 * @param nanos from its begin until they were, or until the next fault or the end came
 */
public record Recovery(int fault, String kind, String what, boolean recovered, long nanos) {}
