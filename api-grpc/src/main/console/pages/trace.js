/** @import { TraceEvent } from 'carillon' */
/** @import { View } from '../view.js' */

import { seesPayloads, stream } from '../api.js';
import { download } from '../parts/dialog.js';
import { Feed } from '../parts/feed.js';
import { clientLink, clock, visible } from '../parts/format.js';
import { button, field, form } from '../parts/forms.js';
import { table } from '../parts/layout.js';
import { Payloads } from '../parts/payload.js';
import { html } from '../toolkit.js';

const SHOWN_MAX = 200;
const PAYLOAD_BYTES = 256;
const DIRECTIONS = { IN: 'from client', OUT: 'to client', DECISION: 'broker' };

/** @param {View} view */
export function trace(view) {
  const payloads = new Payloads(() => view.draw());
  /** @type {Feed<TraceEvent>} */
  const feed = new Feed(view);
  let filter = '';

  const fields = [
    field('Client', 'client', { value: view.param('client'), hint: 'fill in at least one field' }),
    field('Topic filter', 'topic'),
    field('Address prefix', 'address'),
  ];
  const start = form('Start', fields, (get) => {
    const request = {
      clientId: get('client'),
      topicFilter: get('topic'),
      address: get('address'),
      payloadBytes: seesPayloads() ? PAYLOAD_BYTES : 0,
    };
    feed.start((signal) =>
      stream('DiagnosisService/Trace', request, signal, (event) => feed.add(event, event.dropped)),
    );
  });
  /** @param {{ target: HTMLInputElement }} event */
  const narrow = (event) => {
    filter = event.target.value.toLowerCase();
    view.draw();
  };
  const found = () =>
    feed
      .items()
      .filter((each) => `${each.clientId} ${each.packet} ${each.topic} ${each.text}`.toLowerCase().includes(filter));

  const save = () =>
    download(
      'carillon-trace.jsonl',
      found().map((each) => JSON.stringify(each)),
    );
  view.show(
    () => html`<h1>Trace</h1>
      <section>${start}</section>
      <section>
        <div class="row">
          <label>Search<input type="search" @input=${narrow}></label>
          ${seesPayloads() ? payloads.chooser() : ''} ${button('Download', () => save())} ${feed.controls()}
        </div>
        ${table(
          'Packets',
          found().slice(-SHOWN_MAX).reverse(),
          {
            Time: (each) => clock(each.time),
            Node: (each) => each.node,
            Client: (each) => (each.clientId ? clientLink(each.clientId) : ''),
            Direction: (each) => DIRECTIONS[each.direction],
            Packet: (each) => each.packet,
            Details: (each) => html`${visible(each.text)}${each.payload ? payloads.show(each.payload) : ''}`,
          },
          'Packets and broker decisions from all nodes appear here, newest first.',
        )}
      </section>`,
  );
}
