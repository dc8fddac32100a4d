/** @import { DeadLetter, ListDeadLettersResponse } from 'carillon' */
/** @import { View } from '../view.js' */
import { call, may } from '../api.js';
import { ago, bytes, count, name, visible } from '../parts/format.js';
import { ask, button } from '../parts/forms.js';
import { table } from '../parts/layout.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';

const REPLAY = 'SinkService/ReplayDeadLetters';
const PURGE = 'SinkService/PurgeDeadLetters';

/** @param {View} view */
export function deadLetters(view) {
  const sink = view.param('sink');
  const payloads = may('SinkService/GetDeadLetter') ? new Payloads(() => view.draw()) : undefined;
  /** @type {ListDeadLettersResponse | undefined} */
  let page;
  let pageToken = '';

  async function load() {
    page = await call('SinkService/ListDeadLetters', { name: sink, pageSize: 50, pageToken, payloads: !!payloads });
  }

  /** @param {string} token */
  function turn(token) {
    pageToken = token;
    view.act(load);
  }

  /**
   * @param {typeof REPLAY | typeof PURGE} action
   * @param {string} id empty for all
   */
  async function change(action, id) {
    const what = id ? `dead letter ${id}` : 'all dead letters';
    if (action === PURGE && !(await ask('Delete', `Delete ${what} of ${sink}? This can't be undone.`))) return;
    let messages = 0;
    let next = '';
    do {
      const progress = await call(action, { name: sink, id, pageToken: next });
      messages += Number(progress.messages);
      next = progress.nextPageToken;
    } while (next);
    await load();
    return `Dead letters ${action === PURGE ? 'deleted' : 'replayed'}: ${count(messages)}.`;
  }

  /** @param {string} id empty for all */
  const actions = (id) => html`<div class="row">
    ${may(REPLAY) ? button(id ? 'Replay' : 'Replay all', () => view.act(() => change(REPLAY, id))) : ''}
    ${may(PURGE) ? button(id ? 'Purge' : 'Purge all', () => view.act(() => change(PURGE, id))) : ''}
  </div>`;

  /** @type {Record<string, (letter: DeadLetter) => unknown>} */
  const columns = {
    Id: (each) => each.id,
    Rejected: (each) => ago(each.rejected),
    Topic: (each) => name(each.message?.topic ?? ''),
    Client: (each) => name(each.message?.publisher ?? ''),
    Reason: (each) => visible(each.reason),
    Payload: ({ message }) =>
      payloads?.show(message?.payload ?? '', message?.payloadBytes) ?? bytes(message?.payloadBytes),
    ...(may(REPLAY) && { Actions: (each) => actions(each.id) }),
  };

  view.show(
    () => html`<h1>Dead letters of ${name(sink)}</h1>
      <section>
        ${page?.deadLetters.length ? html`<div class="row">${actions('')}${payloads?.chooser()}</div>` : ''}
        ${table('Dead letters', page?.deadLetters, columns, 'There are no dead letters.')}
        <div class="row">
          ${pageToken ? button('First page', () => turn('')) : ''}
          ${page?.nextPageToken ? button('Next', () => turn(page?.nextPageToken ?? '')) : ''}
        </div>
      </section>`,
  );
  view.poll(3000, load);
}
