/** @import { Client, ListClientsResponse } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may } from '../api.js';
import { clientActions } from '../parts/client-actions.js';
import { badge, bytes, clientLink, count, name, nodeLink, note } from '../parts/format.js';
import { heading, missing, section, table, total } from '../parts/layout.js';
import { html } from '../toolkit.js';
import { clientTable } from './clients.js';

const LIMIT = 50;

/** @param {Client} client */
function diagnosis({ connection, queue }) {
  const stuck = connection?.paused.find((each) => each.startsWith('stuck consumer: '));
  if (stuck) return [badge('bad', 'stuck'), note(`${stuck.replace('stuck consumer: it', 'It')}.`)];
  if (connection?.paused.some((each) => each.startsWith('writes paused'))) {
    return [badge('bad', 'not reading'), note('Its socket is full.')];
  }
  return Number(queue?.messages) > (queue?.inFlight ?? 0)
    ? [badge('warn', 'behind'), note('Messages wait for it to acknowledge earlier ones.')]
    : [badge('quiet', 'in flight'), note('All were sent; it has yet to acknowledge them.')];
}

/** @param {View} view */
export function slowConsumers(view) {
  /** @type {ListClientsResponse | undefined} */
  let found;
  /** @type {Client[] | undefined} */
  let offline;
  /** @type {Record<string, (client: Client) => unknown>} */
  const columns = {
    Client: (each) => [clientLink(each.clientId), note(each.session ? 'persistent session' : 'clean session')],
    State: diagnosis,
    '>Queued': ({ queue }) => [count(queue?.messages), note(Number(queue?.bytes) && bytes(queue?.bytes))],
    '>In flight': ({ queue }) => count(queue?.inFlight),
    From: ({ connection }) => [connection?.address, note(name(connection?.userName ?? ''))],
    Node: ({ connection }) => nodeLink(connection?.node ?? ''),
    ...(may('ClientService/DisconnectClient') && { Actions: (each) => clientActions(view, each.clientId, each) }),
  };
  const limited = (/** @type {Client[] | undefined} */ all) =>
    all?.length === LIMIT ? html`<p class="total">the ${LIMIT} largest backlogs</p>` : total(all, 'client');
  view.show(() => [
    heading('Slow consumers'),
    html`<p class="quiet intro">Clients that have not yet taken their messages, the largest backlog first.</p>`,
    missing(found),
    section('Connected', [
      limited(found?.clients),
      table('Connected', found?.clients, columns, 'Every connected client keeps up.'),
    ]),
    section('Offline', [
      limited(offline),
      clientTable(view, offline, 'No messages are queued for offline clients.', 'Offline'),
    ]),
  ]);
  // Both calls read every session, so the pause is long.
  view.poll(10_000, async () => {
    found = await call('ClientService/ListSlowConsumers', { limit: LIMIT });
    view.draw();
    offline = (await call('ClientService/ListLargestQueues', { state: 'AWAY', limit: LIMIT })).clients;
  });
}
