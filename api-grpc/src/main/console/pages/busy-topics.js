/** @import { Busy, TopFrame } from 'carillon' */
/** @import { View } from '../view.js' */

import { stream } from '../api.js';
import { brief, bytes, clientLink, counted, topicLink } from '../parts/format.js';
import { button } from '../parts/forms.js';
import { heading, section, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

const ROWS = 25;

/** @param {View} view */
export function busyTopics(view) {
  /** @type {TopFrame | undefined} */
  let frame;
  let paused = false;
  let measuring = new AbortController();

  function pause() {
    paused = !paused;
    measuring.abort();
    view.draw();
  }
  /**
   * @param {string} noun
   * @param {Busy[] | undefined} all
   * @param {(name: string) => unknown} link
   */
  function list(noun, all, link) {
    const most = all?.[0]?.messagesPerSecond ?? 1;
    const title = `Busiest ${noun.toLowerCase()}s`;
    const length = counted(all?.length, `active ${noun.toLowerCase()}`);
    return section(title, [
      all?.length ? html`<p class="total">${all.length === ROWS ? `the top ${ROWS}` : length}</p>` : '',
      table(
        title,
        all,
        {
          [noun]: (each) => [
            link(each.name),
            html`<progress aria-hidden="true" max=${most} value=${each.messagesPerSecond}></progress>`,
          ],
          '>Messages': (each) => `${brief(each.messagesPerSecond)}/s`,
          '>Data': (each) => `${bytes(each.bytesPerSecond)}/s`,
        },
        'No messages in the last three seconds.',
      ),
    ]);
  }
  const rate = (/** @type {'messagesInPerSecond' | 'messagesOutPerSecond'} */ key) =>
    brief(frame?.nodes.reduce((sum, each) => sum + each[key], 0) ?? 0);

  view.show(
    () => html`${heading('Busy topics', button(paused ? 'Resume' : 'Pause', pause))}
      <p class="quiet intro">
        ${frame ? `In total, ${rate('messagesInPerSecond')} messages per second in and ${rate('messagesOutPerSecond')} out, on ${counted(frame.nodes.length, 'node')}.` : ''}
        Traffic is measured only while this page is visible, and sampled under heavy load.
      </p>
      <div class="columns wide">${list('Topic', frame?.topics, topicLink)}${list('Client', frame?.clients, clientLink)}</div>`,
  );
  document.addEventListener('visibilitychange', () => document.hidden && measuring.abort(), { signal: view.signal });
  // Each load lasts as long as its stream; the poll starts the next.
  view.poll(1000, async () => {
    if (paused) return;
    measuring = new AbortController();
    const signal = AbortSignal.any([measuring.signal, view.signal]);
    await stream('DiagnosisService/Top', { intervalSeconds: 3, rows: ROWS }, signal, (next) => {
      frame = next;
      // Ending the load clears the notice of an earlier failure.
      if (view.isStale) measuring.abort();
      view.draw();
    });
  });
}
