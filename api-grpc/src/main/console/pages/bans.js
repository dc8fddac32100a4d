/** @import { Ban } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may } from '../api.js';
import { ask } from '../parts/dialog.js';
import { ago, expiry, name, visible } from '../parts/format.js';
import { choice, field } from '../parts/forms.js';
import { WILLS } from '../parts/impact.js';
import { heading, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { html } from '../toolkit.js';

const KINDS = { 'client ID': 'CLIENT', user: 'USER', 'address or network': 'NETWORK' };
const DURATIONS = { '1 hour': '3600', '1 day': '86400', '1 week': '604800', permanent: '' };

/** @param {View} view */
export function bans(view) {
  const pager = new Pager(
    view,
    (paging) => call('BanService/ListBans', paging),
    (page) => page.bans,
  );
  /** @type {Record<string, (ban: Ban) => unknown>} */
  const columns = {
    Banned: (each) => name(each.value),
    Type: (each) => each.kind.toLowerCase(),
    Reason: (each) => visible(each.reason),
    Created: (each) => ago(each.since),
    Expires: (each) => expiry(each.until),
    ...(may('BanService/LiftBan') && {
      Actions: (each) => view.button('Remove', 'BanService/LiftBan', () => lift(each)),
    }),
  };
  view.show(
    () => html`${heading('Bans', view.button('Add ban', 'BanService/AddBan', addBan))}
    <section>${pager.summary('ban')}${table('Bans', pager.page?.bans, columns, 'No active bans.')}${pager.controls()}</section>`,
  );
  view.poll(5000, pager.reload);
}

/** @param {string} [clientId] */
export function addBan(clientId) {
  const target = clientId
    ? []
    : [choice('Type', 'kind', KINDS), field('Value', 'value', { required: true, hint: 'sensor-7, or 10.0.0.0/8' })];
  const question = html`Disconnect ${clientId ? name(clientId) : 'matching clients'} and reject new connections on all nodes? ${WILLS}`;
  return ask(
    'Ban',
    question,
    [...target, field('Reason', 'reason'), choice('Duration', 'seconds', DURATIONS)],
    async (get) => {
      const until = get('seconds') ? new Date(Date.now() + Number(get('seconds')) * 1000).toISOString() : undefined;
      const kind = /** @type {Ban['kind']} */ (get('kind') || 'CLIENT');
      await call('BanService/AddBan', { ban: { kind, value: clientId ?? get('value'), reason: get('reason'), until } });
      return 'Ban added.';
    },
  );
}

/** @param {Ban} ban */
const lift = ({ kind, value }) =>
  ask('Remove', html`Allow ${name(value)} to connect again?`, [], async () => {
    await call('BanService/LiftBan', { kind, value });
    return 'Ban removed.';
  });
