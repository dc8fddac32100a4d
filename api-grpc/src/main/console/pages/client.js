/** @import { Client, ClientLimits, Decision, Explanation, ListQueueResponse } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may, Problem, seesPayloads } from '../api.js';
import { ask } from '../parts/dialog.js';
import { decisions, explanation } from '../parts/explanation.js';
import { address, ago, badge, bytes, count, duration, name, pairs, visible } from '../parts/format.js';
import { button, choice, field, form, QOS } from '../parts/forms.js';
import { facts, row, section, table } from '../parts/layout.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';
import { addBan } from './bans.js';

/** @param {View} view */
export function client(view) {
  const clientId = view.param('id');
  const payloads = new Payloads(() => view.draw());
  /** @type {{ client: Client | undefined, limits: ClientLimits, disconnects: Decision[] } | undefined} */
  let known;
  /** @type {ListQueueResponse | undefined} */
  let queue;
  let pageToken = '';
  /** @type {Explanation | undefined} */
  let answer;

  async function load() {
    const [found, limits, { disconnects }] = await Promise.all([
      call('ClientService/GetClient', { clientId }).catch((error) => {
        if (error instanceof Problem && error.code === 'NOT_FOUND') return undefined;
        throw error;
      }),
      call('ClientService/GetClientLimits'),
      call('DiagnosisService/ListDisconnects', { clientId }),
    ]);
    known = { client: found, limits, disconnects };
    queue =
      found?.session &&
      (await call('ClientService/ListQueue', { clientId, pageSize: 20, pageToken, payloads: seesPayloads() }));
  }

  /** @param {string} token */
  function turn(token) {
    pageToken = token;
    view.act(load);
  }

  const explain = form(
    'Explain',
    [field('Check delivery of a topic to this client', 'topic', { required: true })],
    (get) =>
      view.act(async () => {
        answer = await call('DiagnosisService/Explain', { clientId, topic: get('topic') });
      }),
  );

  view.show(
    () => html`<div class="row heading">
        <h1>${name(clientId)}</h1>
        ${known ? state(known.client) : ''} ${actions(view, clientId, known?.client)}
      </div>
      ${section('Explain', html`${explain}${answer ? explanation(answer) : ''}`)}
      ${known?.client ? details(view, known.client, known.limits) : ''}
      ${queue ? section('Queue', waiting(queue, payloads, pageToken, turn)) : ''}
      ${section('Recent disconnects', decisions('Disconnects', known?.disconnects, 'No recent disconnects.'))}`,
  );
  view.poll(3000, load);
}

/** @param {Client | undefined} found */
const state = (found) =>
  found?.internal
    ? badge('quiet', 'internal')
    : found?.connection
      ? badge('good', 'connected')
      : badge('quiet', found ? 'offline' : 'not connected, no session');

/**
 * @param {View} view
 * @param {string} clientId
 * @param {Client | undefined} found
 */
function actions(view, clientId, found) {
  const disconnect = () =>
    ask(
      'Disconnect',
      html`Disconnect ${name(clientId)}? Its last will is published, and it may reconnect.`,
      [],
      async () => {
        await call('ClientService/DisconnectClient', { clientId });
        return 'Client disconnected.';
      },
    );
  const purge = () =>
    ask('Purge', html`Drop the queued messages of ${name(clientId)}? Messages in flight are kept.`, [], async () => {
      const { droppedMessages } = await call('ClientService/PurgeQueue', { clientId });
      return `Queue purged. Messages dropped: ${count(droppedMessages)}.`;
    });
  const remove = () =>
    ask(
      'Delete',
      html`Disconnect ${name(clientId)} and delete its subscriptions and queued messages?`,
      [],
      async () => {
        const { droppedMessages } = await call('ClientService/DeleteSession', { clientId });
        return `Session deleted. Messages dropped: ${count(droppedMessages)}.`;
      },
    );
  const subscribe = () =>
    ask(
      'Subscribe',
      html`Subscribe ${name(clientId)}? Messages are queued while it is offline.`,
      [field('Filter', 'filter', { required: true }), choice('QoS', 'qos', QOS, '1')],
      async (get) => {
        await call('ClientService/AddSubscription', { clientId, filter: get('filter'), qos: Number(get('qos')) });
        return 'Subscription added.';
      },
    );
  const persistent = !found || (found.session && !found.internal);
  return row(
    may('DiagnosisService/Trace') ? html`<a href=${address('trace', { client: clientId })}>Trace</a>` : '',
    found?.connection && view.button('Disconnect', 'ClientService/DisconnectClient', disconnect),
    found?.session && view.button('Purge queue', 'ClientService/PurgeQueue', purge),
    found?.session && !found.internal ? view.button('Delete session', 'ClientService/DeleteSession', remove) : '',
    persistent ? view.button('Add subscription', 'ClientService/AddSubscription', subscribe) : '',
    view.button('Ban', 'BanService/AddBan', () => addBan(clientId)),
  );
}

/**
 * @param {View} view
 * @param {Client} found
 * @param {ClientLimits} limits
 */
function details(
  view,
  { clientId, internal, connection, session, queue, will, subscriptions, subscriptionCount },
  limits,
) {
  const connected = connection
    ? facts({
        Since: ago(connection.since),
        Address: connection.address,
        Node: `${connection.node}, listener ${connection.listener}`,
        User: connection.userName && name(connection.userName),
        Protocol: connection.protocol,
        TLS: connection.tls,
        Certificate: connection.certificate && name(connection.certificate),
        Attributes: pairs(connection.attributes) && visible(pairs(connection.attributes)),
        'Keep alive': duration(connection.keepAlive),
        Published: `${count(connection.messagesIn)} (${bytes(connection.bytesIn)})`,
        Received: `${count(connection.messagesOut)} (${bytes(connection.bytesOut)})`,
        Backpressure: connection.paused.join('; '),
      })
    : html`<p class="quiet">Not connected.</p>`;
  const kept = facts({
    Type: session ? 'persistent' : 'clean',
    Shard: session && `${session.shard}, leader ${session.node}`,
    User: session?.userName && name(session.userName),
    Expires: session && (session.expiry ? `${duration(session.expiry)} after disconnect` : 'never'),
    Disconnected: ago(session?.awaySince),
    'Last will': will && html`${name(will.topic)}, ${bytes(will.payloadBytes)} at QoS ${will.qos}`,
  });
  const gap = session?.gap;
  const bounds = facts({
    Queued: `${count(queue?.messages)} of ${count(limits.queueMessages)} messages`,
    'Queue size': `${bytes(queue?.bytes)} of ${bytes(limits.queueBytes)}`,
    'Beyond that': session?.mayBorrow ? 'borrows from the disk budget' : undefined,
    Gap: gap && html`${count(gap.messages)} messages dropped, from ${ago(gap.firstTime)} to ${ago(gap.lastTime)}`,
    'In flight': count(queue?.inFlight),
    'Receive Maximum': connection && count(connection.receiveMaximum),
    Subscriptions: `${count(subscriptionCount)} of ${count(limits.subscriptions)}`,
    'Maximum packet size': bytes(limits.packetBytes),
  });
  /** @param {string} filter */
  const unsubscribe = (filter) =>
    ask('Unsubscribe', html`Unsubscribe ${name(clientId)} from ${name(filter)}?`, [], async () => {
      await call('ClientService/RemoveSubscription', { clientId, filter });
      return 'Subscription removed.';
    });
  const editable = session && !internal && may('ClientService/RemoveSubscription');
  const filters = table(
    'Subscriptions',
    subscriptions,
    {
      Filter: (each) => name(each.filter),
      '>QoS': (each) => each.qos,
      Options: (each) =>
        [each.noLocal && 'no local', each.retainAsPublished && 'retain as published'].filter(Boolean).join(', '),
      ...(editable && {
        Actions: (each) => view.button('Remove', 'ClientService/RemoveSubscription', () => unsubscribe(each.filter)),
      }),
    },
    'No subscriptions.',
  );
  return html`<div class="columns">
      ${section('Connection', connected)} ${section('Session', kept)} ${section('Limits', bounds)}
    </div>
    ${section('Subscriptions', filters)}`;
}

/**
 * @param {ListQueueResponse} queue
 * @param {Payloads} payloads
 * @param {string} pageToken
 * @param {(token: string) => void} turn
 */
const waiting = (queue, payloads, pageToken, turn) =>
  html`${seesPayloads() && queue.messages.length ? payloads.chooser() : ''}
    ${table(
      'Queue',
      queue.messages,
      {
        '>Position': (each) => each.place,
        Topic: (each) => name(each.message?.topic ?? ''),
        '>QoS': (each) => each.message?.qos,
        State: (each) => (each.inFlight ? 'in flight' : 'queued'),
        Payload: ({ message }) =>
          message && seesPayloads()
            ? payloads.show(message.payload, message.payloadBytes)
            : bytes(message?.payloadBytes),
      },
      'The queue is empty.',
    )}
    <div class="row">
      ${pageToken ? button('Oldest', () => turn('')) : ''}
      ${queue.nextPageToken ? button('Newer', () => turn(queue.nextPageToken)) : ''}
    </div>`;
