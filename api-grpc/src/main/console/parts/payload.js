// Payloads as text, JSON or hex. They are never markup.
import { html } from '../toolkit.js';
import { bytes, visible } from './format.js';

/** More would only make the page slow. */
const SHOWN_MAX = 16_384;

/** Shows the payloads of a page, all in the form that its user has chosen. */
export class Payloads {
  #form = 'text';
  #changed;

  /** @param {() => void} changed */
  constructor(changed) {
    this.#changed = changed;
  }

  chooser() {
    /** @param {string} form */
    const choose = (form) => {
      this.#form = form;
      this.#changed();
    };
    return html`<div class="row switch" role="group" aria-label="Show payloads as">
      ${['text', 'JSON', 'hex'].map(
        (form) =>
          html`<button type="button" aria-pressed=${form === this.#form} @click=${() => choose(form)}>${form}</button>`,
      )}
    </div>`;
  }

  /**
   * @param {string} base64
   * @param {string} [size] of the whole payload
   */
  show(base64, size) {
    const data = Uint8Array.from(atob(base64).slice(0, SHOWN_MAX), (c) => c.charCodeAt(0));
    const cut = Number(size) > data.length;
    const text = this.#form === 'hex' ? undefined : utf8(data, cut);
    const shown = text === undefined ? hex(data) : visible(this.#form === 'JSON' ? indented(text) : text);
    return html`<pre class="payload">${shown}</pre>
      ${cut ? html`<span class="quiet">the first ${bytes(data.length)} of ${bytes(size)}</span>` : ''}`;
  }
}

/**
 * @param {Uint8Array} data
 * @param {boolean} cut whether it may end within a character
 */
function utf8(data, cut) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(data, { stream: cut });
  } catch {
    return undefined;
  }
}

/** @param {Uint8Array} data */
const hex = (data) =>
  Array.from(data, (b, i) => b.toString(16).padStart(2, '0') + (i % 16 === 15 ? '\n' : ' '))
    .join('')
    .trimEnd();

/**
 * Token by token: JSON.stringify would round long numbers and drop repeated names.
 * @param {string} text
 */
function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, 20))}`;
  return text.replace(/"(?:\\.|[^"\\])*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') {
      depth++;
      return token + line();
    }
    if (token === '}' || token === ']') {
      depth--;
      return line() + token;
    }
    return { ',': `,${line()}`, ':': ': ' }[token] ?? token.trim();
  });
}

/**
 * The start of a text payload, or else its size.
 * @param {{ payload: string, payloadBytes: string }} message
 */
export function preview({ payload, payloadBytes }) {
  const text = utf8(
    Uint8Array.from(atob(payload.slice(0, 120)), (c) => c.charCodeAt(0)),
    true,
  );
  return text ? visible(text) : bytes(payloadBytes);
}
