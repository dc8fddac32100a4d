/** @import { AuditEvent } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { address, badge, dateTime, name, visible } from '../parts/format.js';
import { choice, field, form } from '../parts/forms.js';
import { heading, missing, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { html } from '../toolkit.js';

const KINDS = {
  changes: 'CHANGE',
  'refused calls': 'REFUSAL',
  'publishes and reads': 'ACCESS',
  everything: 'KIND_UNSPECIFIED',
};

/** @type {Record<string, (event: AuditEvent) => unknown>} */
const COLUMNS = {
  Time: (each) => dateTime(each.time),
  Caller: (each) =>
    html`${each.caller ? name(each.caller) : 'unauthenticated'}<br><span class="quiet">${each.role} from ${visible(each.address)}</span>`,
  Call: (each) => name(each.call),
  Details: (each) => name(each.details.replace(/^\((.*)\)$/s, '$1')),
  Outcome: (each) => badge(each.outcome === 'OK' ? 'good' : 'bad', each.outcome),
  Node: (each) => each.node,
};

/** @param {View} view */
export function audit(view) {
  const kind = /** @type {AuditEvent['kind']} */ (view.param('kind') || 'CHANGE');
  const search = view.param('search');
  const pager = new Pager(
    view,
    (paging) => call('InspectionService/ListAuditEvents', { kind, search, ...paging }),
    (page) => page.events,
  );
  const fields = [
    field('Text', 'search', { value: search, hint: 'caller, address, call or details' }),
    choice('Show', 'kind', KINDS, kind),
  ];
  const query = form('Search', fields, (get) => {
    const next = address('audit', { search: get('search'), kind: get('kind') });
    if (next === location.hash) pager.turn();
    location.hash = next;
  });
  view.show(
    () => html`${heading('Audit log')}
    <section>
      ${query} ${missing(pager.page)} ${table('Audit events', pager.page?.events, COLUMNS, 'No events found.')} ${pager.controls()}
      <p class="quiet">Each node keeps its recent events. Its log has the full history.</p>
    </section>`,
  );
  view.load(pager.reload);
}
