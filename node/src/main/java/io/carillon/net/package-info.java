/**
 * Client connections: everything between one client's bytes and the rest of the broker. A
 * connection and all its parts live on one event loop. Calls from other threads are carried there:
 * by {@code LocalClientChannel} from a shard, by {@code EventLoopDelivery} for published messages,
 * and by {@code AckQueue} for receipts.
 *
 * <h2>How it works</h2>
 *
 * <ul>
 *   <li>{@code ConnectionHandler} is Netty's handler. It forwards to {@code ClientConnection},
 *       whose {@code PacketReader} decodes packets and handles their errors in one place.
 *   <li>Packets go to a {@code Stage}: {@code ConnectFlow} accepts the client, and {@code
 *       ConnectedStage} serves it. {@code PublishFlow}, {@code SubscribeFlow} and {@code
 *       ReAuthentication} are one flow each.
 *   <li>{@code SessionLink} leads to the session. {@code TransientLink} holds a transient one, and
 *       {@code DurableLink} forwards to a durable one's shard, in one batch per turn.
 *   <li>{@code Outbound} encodes into one buffer per turn. At the end of the turn, the loop flushes
 *       all connections that were written to.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>{@code ReadGate} pauses reading while a client is being accepted, while the receivers of
 *       its messages can't keep up, and while it has too many unacknowledged messages.
 *   <li>Above the channel's write limit, QoS 0 messages are dropped. QoS 1 and 2 messages wait in
 *       the session's queue, whose policy applies when it is full. A client that does not read for
 *       a long time is disconnected. {@code LoopMemory} limits all clients of a loop together.
 *   <li>Retained messages are sent page by page, each once the client has received the previous
 *       one.
 * </ul>
 *
 * <h2>Declined alternatives</h2>
 *
 * <ul>
 *   <li>Closing an MQTT 3 connection that publishes without permission: the client would reconnect
 *       and retry forever. It gets the usual acknowledgement, and the message is dropped.
 *   <li>Wrapping large payloads instead of copying them: Netty copies heap memory into a direct
 *       buffer anyway.
 *   <li>Notifying publishers when congestion ends: that requires tracking who waits for whom.
 *       Instead, each loop polls every few milliseconds while it has paused publishers.
 *   <li>Least recently used topic aliases: a topic's hash gives its alias, without a map.
 * </ul>
 *
 * <h2>Looks wrong, is right</h2>
 *
 * <ul>
 *   <li>A message from a publisher on the same loop is delivered at once only if the inbox is
 *       empty, because a client that has moved from another loop may have older messages there.
 *   <li>A retained message is skipped if a newer one for its topic was delivered while it was being
 *       read, because it would arrive after that one.
 *   <li>The keep alive does not expire while the broker has paused reading.
 * </ul>
 */
@NullMarked
package io.carillon.net;

import org.jspecify.annotations.NullMarked;
