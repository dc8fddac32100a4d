/** @import { RecordedChange } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { ask } from '../parts/dialog.js';
import { count, dateTime, expiry, name, visible } from '../parts/format.js';
import { field, form } from '../parts/forms.js';
import { heading, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { html } from '../toolkit.js';

const UNDO = 'HistoryService/UndoChange';
const UNDO_MILLIS_MAX = 600_000;

/** @param {View} view */
export function changes(view) {
  /** @type {string | undefined} */
  let entry;
  const pager = new Pager(
    view,
    (paging) => call('HistoryService/ListChanges', { entry, ...paging }),
    (page) => page.changes,
  );
  const search = form('Search', [field('User', 'user', { hint: 'exact name, to restore only this user' })], (get) => {
    entry = get('user') ? `users.${get('user')}` : undefined;
    pager.turn();
  });
  /** @type {Record<string, (change: RecordedChange) => unknown>} */
  const columns = {
    Change: (each) => name(each.description),
    Time: (each) => dateTime(each.time),
    By: (each) => name(each.by),
    'Kept until': (each) => expiry(each.expires),
    Actions: (each) => view.button('Undo', UNDO, () => undo({ id: each.id, only: entry })),
  };
  view.show(
    () => html`${heading('Undo changes')}
    <section>
      <p class="quiet">Deleted users, groups and rules are restored with their secrets. Later changes are kept.</p>
      ${search} ${pager.summary('change')} ${table('Changes', pager.page?.changes, columns, 'No changes to undo.')} ${pager.controls()}
    </section>`,
  );
  view.load(pager.reload);
}

/** @param {{ id: string, only: string | undefined }} request */
async function undo(request) {
  const plan = await call(UNDO, { ...request, dryRun: true }, UNDO_MILLIS_MAX);
  const entries = table(
    'Entries',
    plan.entries,
    {
      Action: (each) => each.action,
      Entry: (each) => name(`${each.section}.${each.name}`),
      Now: (each) => name(JSON.stringify(each.before) ?? ''),
      Afterwards: (each) => name(JSON.stringify(each.after) ?? ''),
    },
    '',
  );
  const warnings = [...plan.warnings.slice(0, 10), ...plan.notices.slice(0, 10)];
  const question = html`<h2>Undo this change?</h2>
    <p>Entries to revert: ${count(plan.reverted)}. Skipped: ${count(plan.skipped)}.</p>
    ${warnings.map((each) => html`<p class="notice warn">${visible(each)}</p>`)} ${entries}`;
  return ask('Undo', question, [], async () => {
    const done = await call(UNDO, request, UNDO_MILLIS_MAX);
    return `Entries reverted: ${count(done.reverted)}. Skipped: ${count(done.skipped)}.`;
  });
}
