package io.carillon.admin.health;

import io.carillon.api.v1.Finding;

/** Adds to a problem what metrics cannot carry, such as an error's text or a client's name. */
@FunctionalInterface
public interface Evidence {
    /** Must not block. */
    void addTo(Finding.Builder problem, String subject);
}
