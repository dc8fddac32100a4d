/** @import { Client, ListClientsResponse } from 'carillon' */
/** @import { View } from '../view.js' */
import { call } from '../api.js';
import { address, ago, badge, bytes, clientLink, count, name } from '../parts/format.js';
import { choice, field, form } from '../parts/forms.js';
import { missing, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

const PAGE_SIZE = 50;
const PARAMS = ['id', 'user', 'state', 'sort'];

/**
 * A word without a * is found anywhere.
 * @param {string} text
 */
const pattern = (text) => (text === '' || text.includes('*') ? text : `*${text}*`);

/** @param {View} view */
export function clients(view) {
  /** Where each page so far began. */
  let tokens = [''];
  /** @type {ListClientsResponse | undefined} */
  let page;

  /** @param {string[]} wanted */
  const turn = (wanted) =>
    view.act(async () => {
      page = await find(view, wanted.at(-1) ?? '');
      tokens = wanted;
    });
  const fields = [
    field('Client id', 'id', { value: view.param('id'), hint: 'a part, or sensor-*' }),
    field('User', 'user', { value: view.param('user') }),
    choice('State', 'state', { any: '', connected: 'CONNECTED', away: 'AWAY' }, view.param('state')),
    choice('Sort by', 'sort', { 'client id': '', 'largest queue': 'queue' }, view.param('sort')),
  ];

  view.show(
    () => html`<h1>Clients</h1>
      <section>
        ${form('Search', fields, (get) => {
          const next = address('clients', Object.fromEntries(PARAMS.map((each) => [each, get(each)])));
          if (next === location.hash) turn(['']);
          location.hash = next;
        })}
        ${missing(page)} ${list(page?.clients)}
        <div class="row">
          <button type="button" ?disabled=${tokens.length < 2} @click=${() => turn(tokens.slice(0, -1))}>Previous</button>
          <button type="button" ?disabled=${!page?.nextPageToken} @click=${() => turn([...tokens, page?.nextPageToken ?? ''])}>Next</button>
          <span class="quiet" role="status">Page ${tokens.length}</span>
        </div>
      </section>`,
  );
  turn(tokens);
}

/**
 * @param {View} view
 * @param {string} pageToken
 */
async function find(view, pageToken) {
  const state = /** @type {const} */ (['CONNECTED', 'AWAY']).find((each) => each === view.param('state'));
  const wanted = { clientId: pattern(view.param('id')), userName: pattern(view.param('user')), state };
  if (view.param('sort') === 'queue') {
    return call('ClientService/ListLargestQueues', { ...wanted, limit: PAGE_SIZE });
  }
  let page = await call('ClientService/ListClients', { ...wanted, pageSize: PAGE_SIZE, pageToken });
  // A page may be empty though more follow.
  while (!page.clients.length && page.nextPageToken && !view.signal.aborted) {
    page = await call('ClientService/ListClients', { ...wanted, pageSize: PAGE_SIZE, pageToken: page.nextPageToken });
  }
  return page;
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
            : badge('quiet', 'away'),
      Since: (each) => ago(each.connection?.since ?? each.session?.awaySince),
      User: (each) => name(each.connection?.userName ?? each.session?.userName ?? ''),
      Address: (each) => each.connection?.address,
      Node: (each) => each.connection?.node ?? each.session?.node,
      Protocol: (each) => each.connection?.protocol,
      '>Subscriptions': (each) => count(each.subscriptionCount),
      '>Waiting': (each) => `${count(each.queue?.messages)} (${bytes(each.queue?.bytes)})`,
    },
    'No client is like that.',
  );
