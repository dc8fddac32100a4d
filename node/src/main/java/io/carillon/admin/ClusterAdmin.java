package io.carillon.admin;

import io.carillon.api.Refused;
import io.carillon.api.between.NodeDescription;
import io.carillon.api.between.ShardsDescription;
import io.carillon.api.v1.MoveLeaderRequest;

/**
 * This node among the others, as people see and steer it. Calls may block for some seconds. What
 * can't be done is refused, with the cause and the next step.
 */
public interface ClusterAdmin {
    /** Adds what the node sees of its cluster, and its state if people have changed that. */
    void describe(NodeDescription.Builder node) throws Refused;

    /** What the node knows of all shards, and its own replicas. */
    ShardsDescription shards() throws Refused;

    /**
     * Hands on what the node leads, then sends its clients to others; goes on by itself.
     *
     * @param clientsPerSecond how many, from 1
     */
    void drain(int clientsPerSecond) throws Refused;

    /** Undoes {@link #drain}. */
    void resume() throws Refused;

    /** Hands a shard that this node leads to another one, and waits until that leads. */
    void moveLeader(MoveLeaderRequest move) throws Refused;

    /**
     * Has the node give up its replicas for good; goes on by itself.
     *
     * @param undo true to take it back
     */
    void retire(boolean undo) throws Refused;

    /** Another node will never come back: its replicas are made anew. */
    void remove(String node) throws Refused;
}
