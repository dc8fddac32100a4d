/** @import { Message } from 'carillon' */
/** @import { View } from '../view.js' */
import { base64, call, may, seesPayloads, stream } from '../api.js';
import { Feed } from '../parts/feed.js';
import { bytes, clock, count, name } from '../parts/format.js';
import { ask, button, choice, field, form, QOS } from '../parts/forms.js';
import { facts, section, table } from '../parts/layout.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';

/** @typedef {{ levels: string[], messages: string, bytes: string, children?: Branch[] | undefined, more?: boolean }} Branch */

const SHOWN_MAX = 100;

/** @param {View} view */
export function topics(view) {
  const parts = [
    retained(view),
    ...(may('MessageService/Publish') ? [publish(view)] : []),
    ...(may('MessageService/Subscribe') ? [subscribe(view)] : []),
  ];
  view.show(() => html`<h1>Topics</h1>${parts.map((part) => part())}`);
}

/**
 * Reads the level below a branch, and those below it that are open.
 * @param {Branch} branch
 */
async function expand(branch) {
  const depth = branch.levels.length;
  const sum = await call('MessageService/SumRetained', {
    filter: [...branch.levels, '#'].join('/'),
    levels: depth + 1,
  });
  branch.more = sum.prefixes.reduce((all, each) => all + Number(each.messages), 0) < Number(sum.messages);
  const known = new Map(branch.children?.map((each) => [each.levels.join('/'), each]));
  branch.children = sum.prefixes
    .map(({ prefix, messages, bytes }) =>
      Object.assign(known.get(prefix) ?? {}, { levels: prefix.split('/'), messages, bytes }),
    )
    .filter((each) => each.levels.length > depth)
    .sort((a, b) => String(a.levels[depth]).localeCompare(String(b.levels[depth]), 'en', { numeric: true }));
  await Promise.all(branch.children.filter((each) => each.children).map(expand));
}

/** @param {View} view */
function retained(view) {
  const payloads = new Payloads(() => view.draw());
  /** @type {Branch} */
  const root = { levels: [], messages: '0', bytes: '0' };
  /** @type {Message | undefined} */
  let message;

  /** @param {Branch} branch */
  async function choose(branch) {
    const filter = branch.levels.join('/');
    const found = filter ? await call('MessageService/ListRetained', { filter, payloads: seesPayloads() }) : undefined;
    message = found?.messages[0];
    if (branch.children) branch.children = undefined;
    else await expand(branch);
  }

  /** @param {string} topic */
  async function remove(topic) {
    if (!(await ask('Delete', html`Delete the retained message of ${name(topic)}?`))) return;
    await call('MessageService/Publish', { topic, qos: 1, retain: true });
    message = undefined;
    await expand(root);
    return 'It is deleted.';
  }

  /** @type {(branch: Branch) => unknown} */
  const tree = ({ children, more }) =>
    children?.length
      ? html`<ul class="tree">
          ${children.map(
            (each) => html`<li>
              <button type="button" aria-expanded=${each.children !== undefined} @click=${() => view.act(() => choose(each))}>
                ${name(each.levels.at(-1) || '(empty)')}
                <span class="quiet">${count(each.messages)} · ${bytes(each.bytes)}</span>
              </button>
              ${tree(each)}
            </li>`,
          )}
          ${more ? html`<li class="quiet">These are the largest; there are more.</li>` : ''}
        </ul>`
      : '';

  /** @param {Message} one */
  const shown = (one) =>
    html`${facts({
      Topic: name(one.topic),
      QoS: one.qos,
      Size: bytes(one.payloadBytes),
      'Content type': one.contentType && name(one.contentType),
      Expires: one.expires && new Date(one.expires).toLocaleString(),
      Properties: one.userProperties.length
        ? one.userProperties.map((p) => html`${name(p.name)}: ${name(p.value)}<br>`)
        : '',
    })}
    ${seesPayloads() ? html`${payloads.chooser()}${payloads.show(one.payload, one.payloadBytes)}` : ''}
    ${may('MessageService/Publish') ? html`<div class="row">${button('Delete', () => view.act(() => remove(one.topic)))}</div>` : ''}`;

  view.act(() => expand(root));
  return () =>
    html`<div class="columns">
      ${section(
        'Retained messages',
        html`${tree(root) || html`<p class="quiet">${root.children ? 'There are none.' : 'Loading…'}</p>`}
          <div class="row">${button('Reload', () => view.act(() => expand(root)))}</div>`,
      )}
      ${section('Message', message ? shown(message) : html`<p class="quiet">Choose a topic that has one.</p>`)}
    </div>`;
}

/** @param {View} view */
function publish(view) {
  const fields = [
    field('Topic', 'topic', { required: true }),
    choice('QoS', 'qos', QOS, '1'),
    choice('Retain', 'retain', { no: '', yes: 'yes' }),
    html`<label class="wide">Payload<textarea name="payload" rows="2" spellcheck="false"></textarea></label>`,
  ];
  const content = form('Publish', fields, (get) =>
    view.act(async () => {
      const { matched } = await call('MessageService/Publish', {
        topic: get('topic'),
        payload: base64(get('payload')),
        qos: Number(get('qos')),
        retain: get('retain') !== '',
      });
      return matched ? 'It is published.' : 'It is published; nobody subscribes to it.';
    }),
  );
  return () => section('Publish', content);
}

/** @param {View} view */
function subscribe(view) {
  const payloads = new Payloads(() => view.draw());
  /** @type {Feed<Message & { time: string }>} */
  const feed = new Feed(view);
  let subscribed = false;
  const start = form('Subscribe', [field('Topic filter', 'filter', { required: true, value: '#' })], (get) => {
    subscribed = false;
    feed.start((signal) =>
      stream('MessageService/Subscribe', { filter: get('filter') }, signal, ({ message, dropped }) => {
        subscribed = true;
        feed.add(message && { ...message, time: new Date().toISOString() }, dropped);
      }),
    );
  });
  return () =>
    section(
      'Subscribe',
      html`${start}
        <div class="row">${payloads.chooser()}${feed.controls()}</div>
        ${table(
          'Messages',
          feed.items().slice(-SHOWN_MAX).reverse(),
          {
            Time: (each) => clock(each.time),
            Topic: (each) => name(each.topic),
            '>QoS': (each) => each.qos,
            Payload: (each) => payloads.show(each.payload, each.payloadBytes),
          },
          subscribed ? 'Subscribed; nothing has come yet.' : '',
        )}`,
    );
}
