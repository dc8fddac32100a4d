// Fields, and what happens with them.
import { html, render } from '../toolkit.js';

/** @typedef {(name: string) => string} Values */

/**
 * @param {string} label
 * @param {string} name
 * @param {{ value?: string, hint?: string, type?: string, required?: boolean, complete?: string }} [more]
 */
export const field = (label, name, more = {}) =>
  html`<label>${label}
    <input name=${name} type=${more.type ?? 'text'} value=${more.value ?? ''} placeholder=${more.hint ?? ''}
      ?required=${more.required} autocomplete=${more.complete ?? 'off'} spellcheck="false" autocapitalize="off">
  </label>`;

/**
 * @param {string} label
 * @param {string} name
 * @param {Record<string, string>} options their values by their words
 * @param {string} [value]
 */
export const choice = (label, name, options, value) =>
  html`<label class="narrow">${label}
    <select name=${name}>
      ${Object.entries(options).map(
        ([word, each]) => html`<option value=${each} ?selected=${each === value}>${word}</option>`,
      )}
    </select>
  </label>`;

export const QOS = { 0: '0', 1: '1', 2: '2' };

/**
 * @param {string} label of its button
 * @param {unknown[]} fields
 * @param {(values: Values) => void} submit
 */
export function form(label, fields, submit) {
  /** @param {SubmitEvent & { target: HTMLFormElement }} event */
  const send = (event) => {
    event.preventDefault();
    const data = new FormData(event.target);
    submit((name) => String(data.get(name) ?? ''));
  };
  return html`<form class="row" @submit=${send}>${fields}<button class="primary">${label}</button></form>`;
}

/**
 * @param {string} label
 * @param {() => void} click
 */
export const button = (label, click) => html`<button type="button" @click=${click}>${label}</button>`;

/**
 * Asks before something is done.
 * @param {string} label of the button that does it
 * @param {unknown} question
 * @param {unknown[]} [fields]
 * @returns {Promise<Values | undefined>} undefined if it is not wanted
 */
export function ask(label, question, fields = []) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-label', label);
  return new Promise((resolve) => {
    const cancel = button('Cancel', () => dialog.close());
    /** @param {Values} values */
    const agree = (values) => {
      resolve(values);
      dialog.close();
    };
    render(html`<p>${question}</p>${form(label, [...fields, cancel], agree)}`, dialog);
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(undefined);
    });
    dialog.showModal();
  });
}
