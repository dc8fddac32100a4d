package io.carillon.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Flattens a scrape into the series that Prometheus would store. */
final class Samples {
    private Samples() {}

    static List<Sample> of(MetricSnapshots scrape) {
        List<Sample> all = new ArrayList<>();
        for (MetricSnapshot metric : scrape) {
            for (DataPointSnapshot point : metric.getDataPoints()) {
                add(metric.getMetadata().getPrometheusName(), point, all);
            }
        }
        return all;
    }

    private static void add(String name, DataPointSnapshot point, List<Sample> all) {
        Map<String, String> labels = new HashMap<>();
        point.getLabels().forEach(label -> labels.put(label.getName(), label.getValue()));
        switch (point) {
            case CounterDataPointSnapshot counter ->
                    all.add(new Sample(name + "_total", labels, counter.getValue()));
            case GaugeDataPointSnapshot gauge ->
                    all.add(new Sample(name, labels, gauge.getValue()));
            case HistogramDataPointSnapshot histogram -> {
                double count = 0;
                for (ClassicHistogramBucket bucket : histogram.getClassicBuckets()) {
                    count += (double) bucket.getCount();
                    Map<String, String> bounded = new HashMap<>(labels);
                    bounded.put("le", Double.toString(bucket.getUpperBound()));
                    all.add(new Sample(name + "_bucket", bounded, count));
                }
                all.add(new Sample(name + "_count", labels, count));
            }
            default -> {}
        }
    }
}
