package io.carillon.storage;

/**
 * The estimated size of a key range, after compression.
 *
 * @param tableBytes in current table files, without those that only a cursor or a backup keeps
 * @param bufferedBytes not flushed yet; a much rougher estimate
 */
public record Footprint(long tableBytes, long bufferedBytes) {
    public static final Footprint NONE = new Footprint(0, 0);

    public long bytes() {
        return tableBytes + bufferedBytes;
    }

    public Footprint plus(Footprint other) {
        return new Footprint(tableBytes + other.tableBytes, bufferedBytes + other.bufferedBytes);
    }

    public Footprint times(double fraction) {
        return new Footprint(
                (long) Math.ceil(tableBytes * fraction), (long) (bufferedBytes * fraction));
    }
}
