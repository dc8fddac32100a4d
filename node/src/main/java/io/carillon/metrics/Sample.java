package io.carillon.metrics;

import java.util.Map;

/** The value of one series, under its Prometheus name. */
public record Sample(String name, Map<String, String> labels, double value) {}
