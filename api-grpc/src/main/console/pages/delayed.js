/** @import { DelayedMessage } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may, seesPayloads } from '../api.js';
import { ask } from '../parts/dialog.js';
import { bytes, expiry, name } from '../parts/format.js';
import { missing, table } from '../parts/layout.js';
import { Pager } from '../parts/pager.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';

const CANCEL = 'DelayedService/CancelDelayed';

/** @param {View} view */
export function delayed(view) {
  const payloads = seesPayloads() ? new Payloads(() => view.draw()) : undefined;
  const pager = new Pager(
    view,
    (paging) => call('DelayedService/ListDelayed', { payloads: !!payloads, ...paging }),
    (page) => page.messages,
  );
  /** @type {Record<string, (pending: DelayedMessage) => unknown>} */
  const columns = {
    Due: (each) => expiry(each.due),
    Topic: (each) => name(each.message?.topic ?? ''),
    User: (each) => name(each.userName),
    Client: (each) => name(each.message?.publisher ?? ''),
    Payload: ({ message }) =>
      payloads?.show(message?.payload ?? '', message?.payloadBytes) ?? bytes(message?.payloadBytes),
    ...(may(CANCEL) && { Actions: (each) => view.button('Delete', CANCEL, () => cancel(each)) }),
  };
  view.show(
    () => html`<h1>Delayed messages</h1>
      <section>
        ${missing(pager.page)}
        ${table('Delayed messages', pager.page?.messages, columns, 'No pending messages.')}${pager.controls()}
      </section>`,
  );
  view.poll(3000, pager.reload);
}

/** @param {DelayedMessage} pending */
const cancel = ({ id, message }) =>
  ask('Delete', html`Delete the pending message to ${name(message?.topic ?? '')}?`, [], async () => {
    await call(CANCEL, { id });
    return 'Message deleted.';
  });
