package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.between.ReadRetained;
import io.carillon.api.between.RetainedSlice;
import io.grpc.Context;

/**
 * Goes through the retained messages of all shards, slice by slice, wherever they are led.
 *
 * @param levels of the prefixes that are summed up; 0 for one sum
 * @param purge whether they are deleted
 * @param largest how many of each slice are told one by one
 */
record RetainedScan(NodeFanOut nodes, String filter, int levels, boolean purge, int largest) {
    /** Takes a slice, and how many shards are done with it. */
    interface Visitor<E extends Exception> {
        void visit(RetainedSlice slice, int shardsDone) throws Refused, E;
    }

    /**
     * Returns after the last.
     *
     * @throws Refused UNAVAILABLE if no node leads a shard; what was done up to then stays done
     */
    <E extends Exception> void go(Visitor<E> visitor) throws Refused, E {
        int shards = 1;
        for (int shard = 0; shard < shards; shard++) {
            String after = "";
            do {
                if (Context.current().isCancelled()) {
                    throw new Refused(Code.CANCELLED, "the call was cancelled");
                }
                RetainedSlice slice = read(shard, after);
                after = slice.getAfter();
                shards = slice.getShards();
                visitor.visit(slice, after.isEmpty() ? shard + 1 : shard);
            } while (!after.isEmpty());
        }
    }

    private RetainedSlice read(int shard, String after) throws Refused {
        ReadRetained question =
                ReadRetained.newBuilder()
                        .setShard(shard)
                        .setFilter(filter)
                        .setAfter(after)
                        .setLevels(levels)
                        .setPurge(purge)
                        .setLargest(largest)
                        .build();
        return nodes.askLeader(
                        NodeQuestion.newBuilder().setReadRetained(question).build(),
                        new Refused(
                                Code.UNAVAILABLE,
                                "shard "
                                        + shard
                                        + " has no leader; an election takes seconds if the cluster has quorum. Try again, and check"
                                        + " carillonctl cluster status if this persists"))
                .getRetainedSlice();
    }
}
