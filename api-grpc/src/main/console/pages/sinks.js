/** @import { Bridge, Queue, Sink } from 'carillon' */
/** @import { View } from '../view.js' */
import { base64, call, may } from '../api.js';
import { address, ago, badge, bytes, count, visible } from '../parts/format.js';
import { ask, button, field } from '../parts/forms.js';
import { section, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

/** @param {View} view */
export function sinks(view) {
  /** @type {Sink[] | undefined} */
  let all;
  /** @type {(Bridge & { queue: Queue | undefined })[] | undefined} */
  let bridges;

  async function load() {
    all = (await call('SinkService/ListSinks')).sinks;
    bridges = await Promise.all(
      (await call('BridgeService/ListBridges')).bridges.map(async (each) => {
        // A bridge that only takes messages in has no queue here.
        const session = await call('ClientService/GetClient', { clientId: each.clientId }).catch(() => undefined);
        return { ...each, queue: session?.queue };
      }),
    );
  }

  /** @param {Sink} sink */
  function actions({ name, state, waitingMessages }) {
    const [label, steer] =
      state === 'PAUSED'
        ? /** @type {const} */ (['Resume', 'SinkService/ResumeSink'])
        : /** @type {const} */ (['Pause', 'SinkService/PauseSink']);
    const skippable = may('SinkService/SkipSinkMessages') && state !== 'PASSING' && Number(waitingMessages) > 0;
    return html`<div class="row">
      ${may(steer) ? button(label, () => view.act(() => call(steer, { name }).then(load))) : ''}
      ${may('SinkService/TestSink') ? button('Test', () => view.act(() => test(name))) : ''}
      ${skippable ? button('Skip', () => view.act(() => skip(name))) : ''}
    </div>`;
  }

  view.show(
    () => html`<h1>Sinks and bridges</h1>
      ${section(
        'Sinks',
        table(
          'Sinks',
          all,
          {
            Sink: (each) => html`${each.name}<br><span class="quiet">${each.kind} ${each.target}</span>`,
            State: (each) =>
              badge(each.state === 'PASSING' ? 'good' : each.state === 'FAILING' ? 'bad' : 'warn', each.state),
            '>Waiting': (each) => `${count(each.waitingMessages)} (${bytes(each.waitingBytes)})`,
            Oldest: (each) => ago(each.oldest),
            '>Passed on': (each) => count(each.passed),
            '>Dead letters': (each) =>
              html`<a href=${address('dead-letters', { sink: each.name })}>${count(each.deadLetterMessages)} stored</a>`,
            'Last error': (each) => visible(each.problem),
            ...(may('SinkService/PauseSink') && { Actions: actions }),
          },
          'There are none. The key sinks.NAME passes messages on to PostgreSQL, Kafka or a web service.',
        ),
      )}
      ${section(
        'Bridges',
        table(
          'Bridges',
          bridges,
          {
            Bridge: (each) => html`${each.name}<br><span class="quiet">${each.remote}</span>`,
            State: (each) => (each.connected ? badge('good', 'connected') : badge('bad', 'not connected')),
            Since: (each) => ago(each.since),
            Node: (each) => each.node,
            '>Waiting': ({ clientId, queue }) =>
              queue
                ? html`<a href=${address('client', { id: clientId })}>${count(queue.messages)} (${bytes(queue.bytes)})</a>`
                : '',
            '>Out': (each) => count(each.messagesOut),
            '>In': (each) => count(each.messagesIn),
            'Last error': (each) => visible(each.problem),
          },
          'There are none. The key bridges.NAME connects to another broker.',
        ),
      )}`,
  );
  view.poll(2000, load);
}

/** @param {string} name */
async function test(name) {
  const get = await ask('Send', `Write one message to the target of ${name}, past its queue?`, [
    field('Topic', 'topic', { value: 'carillon/test', required: true }),
    field('Payload', 'payload', { value: '{"test": true}' }),
  ]);
  if (!get) return;
  const said = await call('SinkService/TestSink', { name, topic: get('topic'), payload: base64(get('payload')) });
  return `After ${said.millis} ms the target said: ${said.answer}`;
}

/** @param {string} name */
async function skip(name) {
  if (!(await ask('Move', `Move the oldest queued message of ${name} to its dead-letter queue?`))) return;
  const { pending, messages } = await call('SinkService/SkipSinkMessages', { name });
  return pending ? 'The skip is pending until the current write has ended.' : `Messages skipped: ${messages}.`;
}
