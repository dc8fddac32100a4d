package io.carillon.check.nemesis;

/**
 * A scheduled fault.
 *
 * @param afterMillis the delay after the first fault of its group; 0 for that one
 */
public record ScheduledFault(long afterMillis, FaultKind kind, Fault fault) {}
