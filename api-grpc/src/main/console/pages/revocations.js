/** @import { Revocation } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may } from '../api.js';
import { dateTime, name, visible } from '../parts/format.js';
import { heading, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { reinstateUser, revokeUser } from '../parts/user-actions.js';
import { html } from '../toolkit.js';

const REINSTATE = 'RevocationService/ReinstateUser';

/** @param {View} view */
export function revocations(view) {
  const pager = new Pager(
    view,
    (paging) => call('RevocationService/ListRevocations', paging),
    (page) => page.revocations,
  );
  /** @type {Record<string, (revocation: Revocation) => unknown>} */
  const columns = {
    User: (each) => name(each.name),
    Since: (each) => dateTime(each.since),
    By: (each) => name(each.revokedBy),
    Reason: (each) => visible(each.reason),
    ...(may(REINSTATE) && { Actions: (each) => view.button('Reinstate', REINSTATE, () => reinstateUser(each.name)) }),
  };
  const title = heading('Revoked users', view.button('Revoke user', 'RevocationService/RevokeUser', revokeUser));
  view.show(
    () => html`${title}
    <section>${pager.summary('revoked user')} ${table('Revoked users', pager.page?.revocations, columns, 'No user is revoked.')} ${pager.controls()}</section>`,
  );
  view.load(pager.reload);
}
