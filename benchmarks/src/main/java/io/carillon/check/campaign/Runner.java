package io.carillon.check.campaign;

/** Runs a round. */
interface Runner {
    /** Runs it to its end, whatever that is; what comes of it never ends a campaign. */
    Figures run(Round round) throws InterruptedException;
}
