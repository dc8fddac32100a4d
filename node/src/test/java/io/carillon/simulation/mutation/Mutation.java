package io.carillon.simulation.mutation;

/**
 * A removed call or a negated condition.
 *
 * @param method its name and descriptor
 * @param name such as {@code shard.Shard:42:if1} for the line's first condition, or {@code
 *     shard.Shard:42:close1} for a call
 */
record Mutation(int number, String className, String method, int instruction, String name) {
    @Override
    public String toString() {
        return name;
    }
}
