// Values as people read them.
import { html } from '../toolkit.js';

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const BRIEF = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

/** @param {number | string | undefined} n */
export const count = (n) => WHOLE.format(Number(n ?? 0));

/** @param {number} n */
export const brief = (n) => BRIEF.format(n);

/** @param {number | string | undefined} n */
export function bytes(n) {
  const size = Number(n ?? 0);
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, size)) / 10));
  const value = size / 1024 ** power;
  return `${value.toFixed(power > 0 && value < 10 ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** @param {number} seconds */
export function span(seconds) {
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

/** @param {string | undefined} text of protobuf, such as 60s */
export const duration = (text) => (text ? span(Number.parseFloat(text)) : '');

/** @param {string | undefined} time */
export function ago(time) {
  if (!time) return '';
  const seconds = Math.max(0, Date.now() - Date.parse(time)) / 1000;
  return html`<time datetime=${time} title=${new Date(time).toLocaleString()}>${span(seconds)} ago</time>`;
}

/** @param {string | undefined} time */
export const clock = (time) =>
  time
    ? new Date(time).toLocaleTimeString('en-GB', {
        fractionalSecondDigits: 3,
        hour: '2-digit',
        minute: '2-digit',
        second: '2-digit',
      })
    : '';

/**
 * Text of a device. What can't be seen, or would turn other text around, is shown by its number.
 * @param {string} text
 */
export const visible = (text) =>
  text.replace(
    /[^\P{Cc}\n\t]|\p{Bidi_Control}|[\u200b\ufeff]/gu,
    (c) => `‹${c.charCodeAt(0).toString(16).padStart(4, '0')}›`,
  );

/** @param {string} text of a device */
export const name = (text) => html`<bdi class="name">${visible(text)}</bdi>`;

/**
 * The address of a page.
 * @param {string} page
 * @param {Record<string, string>} params
 */
export const address = (page, params) =>
  `#/${page}?${new URLSearchParams(Object.entries(params).filter(([, value]) => value))}`;

/** @param {string} id */
export const clientLink = (id) => html`<a href=${address('client', { id })}>${name(id)}</a>`;

/**
 * @param {'good' | 'warn' | 'bad' | 'quiet'} tone
 * @param {string} word also a constant of protobuf
 */
export const badge = (tone, word) =>
  html`<span class="badge ${tone}">${word.toLowerCase().replaceAll('_', ' ')}</span>`;

/** @param {string | undefined} time */
export const expiry = (time) => (time ? new Date(time).toLocaleString() : 'never');

/** @param {string | undefined} time */
export const dateTime = (time) => html`<time datetime=${time}>${expiry(time)}</time>`;

/**
 * @param {{ user: string } | { group: string }} owner
 * @param {number} rules
 */
export const rulesLink = (owner, rules) =>
  html`<a href=${address('acl', owner)}>${rules}&nbsp;${rules === 1 ? 'rule' : 'rules'}</a>`;

/** @param {Record<string, string>} values */
export const pairs = (values) =>
  Object.entries(values)
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(', ');
