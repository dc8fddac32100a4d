package io.carillon.check.nemesis;

/**
 * A fault that is due.
 *
 * @param afterMillis since the one that it comes together with began; 0 if that is itself
 */
public record ScheduledFault(long afterMillis, FaultKind kind, Fault fault) {}
