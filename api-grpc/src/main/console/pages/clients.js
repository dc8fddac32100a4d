/** @import { Client } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { address, ago, badge, bytes, clientLink, count, name } from '../parts/format.js';
import { choice, field, form, pattern } from '../parts/forms.js';
import { missing, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { html } from '../toolkit.js';

const PARAMS = ['id', 'user', 'state', 'sort'];

/** @param {View} view */
export function clients(view) {
  const pager = new Pager(
    view,
    (paging) => find(view, paging),
    (page) => page.clients,
  );
  const fields = [
    field('Client ID', 'id', { value: view.param('id'), hint: 'substring, or sensor-*' }),
    field('User', 'user', { value: view.param('user') }),
    choice('State', 'state', { any: '', connected: 'CONNECTED', offline: 'AWAY' }, view.param('state')),
    choice('Sort by', 'sort', { 'client ID': '', 'largest queue': 'queue' }, view.param('sort')),
  ];

  view.show(
    () => html`<h1>Clients</h1>
      <section>
        ${form('Search', fields, (get) => {
          const next = address('clients', Object.fromEntries(PARAMS.map((each) => [each, get(each)])));
          if (next === location.hash) pager.turn();
          location.hash = next;
        })}
        ${missing(pager.page)} ${list(pager.page?.clients)} ${pager.controls()}
        <p><a href=${address('clients', { id: '$*' })}>Internal queues</a></p>
      </section>`,
  );
  pager.turn();
}

/**
 * @param {View} view
 * @param {{ pageToken: string, pageSize: number }} paging
 */
async function find(view, paging) {
  const state = /** @type {const} */ (['CONNECTED', 'AWAY']).find((each) => each === view.param('state'));
  const wanted = { clientId: pattern(view.param('id')), userName: pattern(view.param('user')), state };
  if (view.param('sort') === 'queue') {
    return call('ClientService/ListLargestQueues', { ...wanted, limit: paging.pageSize });
  }
  // Their IDs begin with $, so internal queues would fill the first page.
  const excludeInternal = !wanted.clientId && !wanted.userName;
  return call('ClientService/ListClients', { ...wanted, excludeInternal, ...paging });
}

/** @param {Client[] | undefined} all */
const list = (all) =>
  table(
    'Clients',
    all,
    {
      Client: (each) => clientLink(each.clientId),
      State: (each) =>
        each.internal
          ? badge('quiet', 'internal')
          : each.connection
            ? badge('good', 'connected')
            : badge('quiet', 'offline'),
      Since: (each) => ago(each.connection?.since ?? each.session?.awaySince),
      User: (each) => name(each.connection?.userName ?? each.session?.userName ?? ''),
      Address: (each) => each.connection?.address,
      Node: (each) => each.connection?.node ?? each.session?.node,
      Protocol: (each) => each.connection?.protocol,
      '>Subscriptions': (each) => count(each.subscriptionCount),
      '>Queued': (each) => `${count(each.queue?.messages)} (${bytes(each.queue?.bytes)})`,
    },
    'No matching clients.',
  );
