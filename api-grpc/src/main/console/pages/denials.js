/** @import { ClientDenial, ListDenialsResponse } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { address, count, dateTime, name, visible } from '../parts/format.js';
import { field, form } from '../parts/forms.js';
import { heading, missing, section, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

/** @type {Record<string, (denial: ClientDenial) => unknown>} */
const COLUMNS = {
  Last: (each) => dateTime(each.time),
  '>Times': (each) => count(each.times),
  Client: (each) => html`${name(each.clientId)}<br><span class="quiet">${visible(each.address)}</span>`,
  User: (each) => (each.user ? name(each.user) : 'anonymous'),
  Action: (each) => html`${each.action} ${name(each.topic)}`,
  Cause: (each) => name(each.cause),
  Node: (each) => each.node,
};

/** @param {View} view */
export function denials(view) {
  const search = view.param('search');
  /** @type {ListDenialsResponse | undefined} */
  let found;
  const text = field('Text', 'search', { value: search, hint: 'client, user, address, topic or cause' });
  const query = form('Search', [text], (get) => {
    location.hash = address('denials', { search: get('search') });
  });
  /**
   * @param {string} title
   * @param {boolean} logins
   */
  function list(title, logins) {
    const rows = found?.denials.filter((each) => (each.action === 'connect') === logins);
    return section(title, table(title, rows, COLUMNS, 'None found.'));
  }
  view.show(
    () => html`${heading('Denials')}
    <section>
      ${query} ${missing(found)}
      <p class="quiet">Each node keeps its recent denials until it restarts. Failed TLS handshakes are only in its log.</p>
    </section>
    ${list('Denied operations', false)} ${list('Rejected logins', true)}`,
  );
  view.poll(5000, async () => {
    found = await call('DiagnosisService/ListDenials', { search });
  });
}
