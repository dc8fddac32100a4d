/** @import { Explanation } from 'carillon' */
/** @import { View } from '../view.js' */
import { call } from '../api.js';
import { explanation } from '../parts/explanation.js';
import { address, clientLink, name } from '../parts/format.js';
import { choice, field, form, QOS } from '../parts/forms.js';
import { html } from '../toolkit.js';

const PARAMS = ['client', 'topic', 'publisher', 'qos', 'bytes'];

/**
 * The question is in the address, so that it can be passed to a colleague.
 * @param {View} view
 */
export function explain(view) {
  const [clientId, topic] = [view.param('client'), view.param('topic')];
  /** @type {Explanation | undefined} */
  let answer;
  const fields = [
    field('Client', 'client', { value: clientId, required: true, hint: 'who should get it' }),
    field('Topic', 'topic', { value: topic, required: true, hint: 'as it is published' }),
  ];
  const more = html`<details ?open=${PARAMS.slice(2).some((each) => view.param(each))}>
    <summary>More about the message</summary>
    <div class="row">
      ${field('Publisher', 'publisher', { value: view.param('publisher'), hint: 'its client id' })}
      ${choice('QoS', 'qos', { ...QOS, 1: '' }, view.param('qos'))}
      ${field('Payload bytes', 'bytes', { value: view.param('bytes'), type: 'number' })}
    </div>
  </details>`;

  view.show(
    () => html`<h1>Explain</h1>
      <section>
        <p class="quiet">Does a message reach a client, and if not, where does it stop? Nothing is published.</p>
        ${form('Explain', [...fields, more], (get) => {
          location.hash = address('explain', Object.fromEntries(PARAMS.map((each) => [each, get(each)])));
        })}
      </section>
      ${
        answer
          ? html`<section>
              <h2>${name(topic)} → ${clientLink(clientId)}</h2>
              ${explanation(answer)}
              <p class="quiet">The answer follows what you change: it is asked again every few seconds.</p>
            </section>`
          : ''
      }`,
  );
  if (clientId && topic) {
    view.poll(3000, async () => {
      answer = await call('DiagnosisService/Explain', {
        clientId,
        topic,
        publisher: view.param('publisher'),
        qos: Number(view.param('qos') || 1),
        payloadBytes: view.param('bytes') || '0',
      });
    });
  }
}
