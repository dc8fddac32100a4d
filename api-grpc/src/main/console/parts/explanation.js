// The way of a message to a client, step by step, and the place where it stops.
/** @import { Decision, Explanation, Step } from 'carillon' */
import { html } from '../toolkit.js';
import { ago, count, visible } from './format.js';
import { table } from './layout.js';

/** @type {Record<string, string>} */
const CHECKS = {
  authentication: 'Log-in',
  authorization: 'Access rules',
  route: 'Route between nodes',
  filter: 'Subscription',
  'shared-group': 'Shared group',
  'no-local': 'Own messages',
  qos: 'QoS',
  'packet-size': 'Size',
  expiry: 'Expiry',
  queue: 'Queue',
  'in-flight': 'Messages in flight',
  connection: 'Connection',
};

const UNKNOWN = { tone: 'quiet', sign: '?', word: 'not known' };
const NOT_REACHED = { tone: 'quiet', sign: '✓', word: 'would pass' };

/** @type {Partial<Record<Step['outcome'], typeof UNKNOWN>>} */
const OUTCOMES = {
  PASSES: { tone: 'good', sign: '✓', word: 'passes' },
  CHANGES: { tone: 'warn', sign: '~', word: 'changed or delayed' },
  STOPS: { tone: 'bad', sign: '✕', word: 'stops here' },
};

/** @param {Explanation} answer */
export function explanation(answer) {
  const stop = answer.steps.findIndex((step) => step.outcome === 'STOPS');
  const unknown = stop < 0 && answer.steps.some((step) => step.outcome === 'UNKNOWN');
  const [tone, verdict] = answer.arrives
    ? ['good', 'It arrives']
    : unknown
      ? ['warn', 'It can’t be told now']
      : ['bad', 'It does not arrive'];
  return html`<div class="verdict ${tone}" role="status">
      <strong>${verdict}</strong>
      <p>${visible(answer.summary)}</p>
    </div>
    <ol class="path" aria-label="The way of the message">
      ${answer.steps.map((each, i) => step(each, stop >= 0 && i >= stop))}
    </ol>
    ${answer.recent.length ? html`<h2>Lately</h2>${decisions('Lately', answer.recent, '')}` : ''}`;
}

/**
 * @param {Step} one
 * @param {boolean} broken whether the message gets no further than this
 */
function step(one, broken) {
  const { tone, sign, word } = broken && one.outcome === 'PASSES' ? NOT_REACHED : (OUTCOMES[one.outcome] ?? UNKNOWN);
  return html`<li class="${tone} ${broken ? 'broken' : ''}">
    <span class="sign" aria-hidden="true">${sign}</span>
    <div>
      <strong>${CHECKS[one.check] ?? one.check}</strong>
      <span class="badge ${tone}">${word}</span>
      ${one.node ? html`<span class="quiet">at ${one.node}</span>` : ''}
      <p>${visible(one.text)}</p>
      ${one.nextStep ? html`<p><strong>What to do:</strong> ${visible(one.nextStep)}</p>` : ''}
    </div>
  </li>`;
}

/**
 * @param {string} label
 * @param {Decision[] | undefined} all
 * @param {string} none
 */
export const decisions = (label, all, none) =>
  table(
    label,
    all,
    {
      When: (each) => ago(each.time),
      What: (each) => visible(each.text),
      '>Times': (each) => count(each.times),
      Node: (each) => each.node,
    },
    none,
  );
