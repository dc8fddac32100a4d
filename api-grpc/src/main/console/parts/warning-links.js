import { html } from '../toolkit.js';
import { address } from './format.js';

/** @type {[RegExp, string, string][]} */
const PAGES = [
  [/^Carillon(Sink|Bridge)/, 'sinks', 'sinks and bridges'],
  [/^CarillonWorkQueue/, 'work-queues', 'work queues'],
  [/^CarillonStream/, 'streams', 'streams'],
  [/^Carillon(Certificate|Crl)/, 'listeners', 'certificates'],
  [/^Carillon(Logins|Passwords|PublishesDenied)/, 'denials', 'denials'],
  [/^Carillon(Queue|MessagesDropped|DiskFills|DiskFull)/, 'clients?sort=queue', 'the largest queues'],
];

/** @param {string} id a heading of monitoring.md */
export const runbookLink = (id) => html`<a href=${address('runbook', { id })}>Runbook: ${id}</a>`;

/**
 * Links to a warning's runbook entry, and to the page with its details.
 * @param {string} id
 */
export function warningLinks(id) {
  if (!id.startsWith('Carillon')) return `Check: ${id}.`;
  const [, page, title] = PAGES.find(([ids]) => ids.test(id)) ?? [];
  return html`${runbookLink(id)}${page ? html` · <a href="#/${page}">Show ${title}</a>` : ''}`;
}
