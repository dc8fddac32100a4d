// An alert's entry in the manual. The node serves it, so it fits the release and needs no internet access.
/** @import { View } from '../view.js' */

import { address } from '../parts/format.js';
import { section, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

/** @param {View} view */
export function runbook(view) {
  /** @type {unknown} */
  let content = '';
  view.show(() => html`<h1>Runbook</h1>${content}`);
  view.load(async () => {
    const response = await fetch('monitoring.md');
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    const wanted = `${view.param('id').toLowerCase()}\n`;
    const entry = (await response.text()).split(/^#+ /m).find((each) => each.toLowerCase().startsWith(wanted));
    const [title = 'No such entry', ...lines] = entry?.trim().split('\n') ?? [];
    const paragraphs = lines.join('\n').split(/\n\n|\n(?=- |\d\. )/);
    content = section(title, html`${paragraphs.map(block)}`);
  });
}

/** @param {string} text a paragraph, or a table of two columns */
function block(text) {
  if (!text.startsWith('|')) return html`<p>${inline(text)}</p>`;
  const [head = [], , ...rows] = text.split('\n').map((line) => line.slice(2, -2).split(' | '));
  const [key = '', value = ''] = head.map((title) => title.replaceAll('`', ''));
  /** @type {(column: number) => (row: string[]) => unknown} */
  const cell = (column) => (row) => inline(row[column] ?? '');
  return table(value, rows, { [key]: cell(0), [value]: cell(1) }, '');
}

/**
 * Renders Markdown's code, bold text and links. Other pages of the manual are only named.
 * @param {string} text
 * @returns {unknown[]}
 */
function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\[[^\]]+\]\([^)]+\))/).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('`')) return html`<code>${part.slice(1, -1)}</code>`;
    if (part.startsWith('*')) return html`<b>${inline(part.slice(2, -2))}</b>`;
    const [label = '', target = ''] = part.slice(1, -1).split('](');
    return target.startsWith('#carillon')
      ? html`<a href=${address('runbook', { id: target.slice(1) })}>${inline(label)}</a>`
      : html`${inline(label)} <span class="quiet">(manual: ${target.replace(/^#/, 'monitoring.md#')})</span>`;
  });
}
