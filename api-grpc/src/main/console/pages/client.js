/** @import { Client, ClientLimits, Decision, Explanation, ListQueueResponse } from 'carillon' */
/** @import { View } from '../view.js' */
import { call, may, Problem, seesPayloads } from '../api.js';
import { decisions, explanation } from '../parts/explanation.js';
import { address, ago, badge, bytes, count, duration, name } from '../parts/format.js';
import { ask, button, choice, field, form } from '../parts/forms.js';
import { facts, section, table } from '../parts/layout.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';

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
    [field('Does a message of this topic reach it?', 'topic', { required: true })],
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
      ${known?.client ? details(known.client, known.limits) : ''}
      ${queue ? section('Queue', waiting(queue, payloads, pageToken, turn)) : ''}
      ${section('Last disconnects', decisions('Disconnects', known?.disconnects, 'No node remembers one.'))}`,
  );
  view.poll(3000, load);
}

/** @param {Client | undefined} found */
const state = (found) =>
  found?.internal
    ? badge('quiet', 'internal')
    : found?.connection
      ? badge('good', 'connected')
      : badge('quiet', found ? 'away' : 'not connected, no session');

/**
 * @param {View} view
 * @param {string} clientId
 * @param {Client | undefined} found
 */
function actions(view, clientId, found) {
  async function disconnect() {
    if (!(await ask('Disconnect', html`Disconnect ${name(clientId)}? Its will is published, and it may come back.`)))
      return;
    await call('ClientService/DisconnectClient', { clientId });
    return 'It is disconnected.';
  }
  async function ban() {
    const spans = { 'an hour': '3600', 'a day': '86400', 'a week': '604800', 'until lifted': '' };
    const get = await ask('Ban', html`Disconnect ${name(clientId)}, and keep it out of all nodes?`, [
      field('Reason', 'reason'),
      choice('For', 'seconds', spans),
    ]);
    if (!get) return;
    const until = get('seconds') ? new Date(Date.now() + Number(get('seconds')) * 1000).toISOString() : undefined;
    await call('BanService/AddBan', { ban: { kind: 'CLIENT', value: clientId, reason: get('reason'), until } });
    return 'It is banned. carillonctl ban lists and lifts bans.';
  }
  return html`<div class="row">
    ${may('DiagnosisService/Trace') ? html`<a href=${address('trace', { client: clientId })}>Trace it</a>` : ''}
    ${found?.connection && may('ClientService/DisconnectClient') ? button('Disconnect', () => view.act(disconnect)) : ''}
    ${may('BanService/AddBan') ? button('Ban', () => view.act(ban)) : ''}
  </div>`;
}

/**
 * @param {Client} found
 * @param {ClientLimits} limits
 */
function details({ connection, session, queue, will, subscriptions, subscriptionCount }, limits) {
  const connected = connection
    ? facts({
        Since: ago(connection.since),
        From: connection.address,
        To: `${connection.node}, listener ${connection.listener}`,
        User: connection.userName && name(connection.userName),
        Protocol: connection.protocol,
        TLS: connection.tls,
        Certificate: connection.certificate && name(connection.certificate),
        'Keep alive': duration(connection.keepAlive),
        Published: `${count(connection.messagesIn)} (${bytes(connection.bytesIn)})`,
        Received: `${count(connection.messagesOut)} (${bytes(connection.bytesOut)})`,
        'Held back': connection.paused.join('; '),
      })
    : html`<p class="quiet">It has none now.</p>`;
  const kept = facts({
    Kind: session ? 'durable' : 'ends with its connection',
    Where: session && `shard ${session.shard}, led by ${session.node}`,
    User: session?.userName && name(session.userName),
    Expires: session && (session.expiry ? `${duration(session.expiry)} after its connection` : 'never'),
    Left: ago(session?.awaySince),
    Will: will && html`${name(will.topic)}, ${bytes(will.payloadBytes)} at QoS ${will.qos}`,
  });
  const bounds = facts({
    Waiting: `${count(queue?.messages)} of ${count(limits.queueMessages)} messages`,
    'Their size': `${bytes(queue?.bytes)} of ${bytes(limits.queueBytes)}`,
    'In flight': count(queue?.inFlight),
    'Receive Maximum': connection && count(connection.receiveMaximum),
    Subscriptions: `${count(subscriptionCount)} of ${count(limits.subscriptions)}`,
    'Largest packet': bytes(limits.packetBytes),
  });
  const filters = table(
    'Subscriptions',
    subscriptions,
    {
      Filter: (each) => name(each.filter),
      '>QoS': (each) => each.qos,
      Options: (each) =>
        [each.noLocal && 'no local', each.retainAsPublished && 'retain as published'].filter(Boolean).join(', '),
    },
    'It has none.',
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
        '>Place': (each) => each.place,
        Topic: (each) => name(each.message?.topic ?? ''),
        '>QoS': (each) => each.message?.qos,
        State: (each) => (each.inFlight ? 'in flight' : 'waits'),
        Payload: ({ message }) =>
          message && seesPayloads()
            ? payloads.show(message.payload, message.payloadBytes)
            : bytes(message?.payloadBytes),
      },
      'Nothing waits.',
    )}
    <div class="row">
      ${pageToken ? button('Oldest', () => turn('')) : ''}
      ${queue.nextPageToken ? button('Newer', () => turn(queue.nextPageToken)) : ''}
    </div>`;
