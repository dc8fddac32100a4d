// The messages that a stream has for a topic or filter, newest first, with a chart of a topic's numbers.
/** @import { ReadStreamResponse, StreamMessage, TimeBucket } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, seesPayloads } from '../api.js';
import { html } from '../toolkit.js';
import { ValueChart } from './chart.js';
import { address, bytes, clientLink, clock, moment, name, visible } from './format.js';
import { button } from './forms.js';
import { row, section, table } from './layout.js';
import { Pager } from './pager.js';
import { Payloads } from './payload.js';

const PAGE_SIZE = 500;
const FIELDS_MAX = 50;
/** @type {Record<string, string>} */
const RANGES = { All: '', '15 minutes': '-15m', '1 hour': '-1h', '24 hours': '-24h', '7 days': '-7d' };

export class MessageHistory {
  #view;
  #payloads;
  /** @type {string[]} */
  #streams = [];
  #query = { name: '', filter: '' };
  #range = 'All';
  #series = emptySeries();
  /** @type {Pager<ReadStreamResponse > | undefined} */
  #pager;
  /** @type {ValueChart | undefined} */
  #chart;

  /** @param {View} view */
  constructor(view) {
    this.#view = view;
    this.#payloads = new Payloads(() => view.draw());
  }

  /** @param {string} topic shown if a stream stores it */
  async openTopic(topic) {
    this.open([], topic);
    const { streams } = await call('StreamService/ListStreams', { topic });
    const names = streams.map((each) => each.name);
    if (topic === this.#query.filter) this.open(names, topic);
  }

  /**
   * @param {string[]} streams to choose from
   * @param {string} filter
   */
  open(streams, filter, stream = streams[0]) {
    this.#streams = streams;
    this.#query = { name: stream ?? '', filter };
    this.#pager = undefined;
    this.#series = emptySeries();
    if (stream !== undefined) this.#reload();
  }

  #reload() {
    const query = { ...this.#query, since: RANGES[this.#range], newestFirst: true, payloads: seesPayloads() };
    this.#pager = new Pager(
      this.#view,
      (paging, counting) =>
        call('StreamService/ReadStream', {
          ...query,
          ...paging,
          ...(counting ? { payloads: false } : { pageSize: PAGE_SIZE }),
        }),
      (page) => page.messages,
    );
    this.#pager.turn();
    if (seesPayloads() && isTopic(query.filter)) this.#view.act(() => this.#aggregate(this.#series.field));
  }

  /**
   * Charts the whole time range, page by page.
   * @param {string} field
   */
  async #aggregate(field) {
    const query = { ...this.#query, since: RANGES[this.#range], field };
    const series = { ...emptySeries(), field, fields: this.#series.fields, partial: true };
    this.#series = series;
    let pageToken = '';
    while (series.partial && series === this.#series && !this.#view.signal.aborted) {
      const page = await call('StreamService/AggregateStream', { ...query, pageToken });
      series.field = page.field;
      series.fields = [...new Set([...series.fields, ...page.fields])].slice(0, FIELDS_MAX);
      series.buckets = [...series.buckets, ...page.buckets.filter((each) => Number(each.count) > 0)];
      pageToken = page.nextPageToken;
      series.partial = pageToken !== '';
      this.#view.draw();
    }
  }

  render() {
    if (!this.#pager) return '';
    const { page } = this.#pager;
    const { field, fields } = this.#series;
    const controls = row(
      selector('Stream', this.#streams, this.#query.name, (each) => this.open(this.#streams, this.#query.filter, each)),
      selector('Time range', Object.keys(RANGES), this.#range, (each) => {
        this.#range = each;
        this.#reload();
      }),
      selector('Chart', fields, field, (each) => this.#view.act(() => this.#aggregate(each))),
      seesPayloads() ? this.#payloads.chooser() : '',
      button('Refresh', () => this.#reload()),
    );
    return section(
      'History',
      html`${controls}${this.#plot()}
        ${this.#pager.summary('message')}
        <div class="history">${table('Stored messages', page?.messages, this.#columns(), 'No stored messages.')}</div>
        ${this.#pager.controls()}`,
    );
  }

  #plot() {
    const { field, buckets, partial } = this.#series;
    if (!buckets.length) return '';
    this.#chart ??= new ValueChart(this.#view.signal);
    this.#chart.set(visible(field), buckets);
    return [this.#chart.element, partial ? html`<p class="quiet">Newer messages are not charted yet.</p>` : ''];
  }

  /** @returns {Record<string, (each: StreamMessage) => unknown>} */
  #columns() {
    const { name: stream, filter } = this.#query;
    const link = (topic = '') => html`<a href=${address('history', { stream, filter: topic })}>${name(topic)}</a>`;
    return {
      Time: ({ time }) => html`<time datetime=${time}>${moment(time ?? '').replace(/\d\d:\d\d$/, clock(time))}</time>`,
      ...(!isTopic(filter) && { Topic: ({ message }) => link(message?.topic) }),
      Publisher: ({ message }) => message?.publisher && clientLink(message.publisher),
      User: (each) => name(each.userName),
      '>QoS': ({ message }) => message?.qos,
      Payload: ({ message }) =>
        seesPayloads()
          ? this.#payloads.show(message?.payload ?? '', message?.payloadBytes)
          : bytes(message?.payloadBytes),
    };
  }
}

/** @param {string} filter */
const isTopic = (filter) => /^[^+#]+$/.test(filter);

/** @returns {{ field: string, fields: string[], buckets: TimeBucket[], partial: boolean }} */
const emptySeries = () => ({ field: '', fields: [], buckets: [], partial: false });

/**
 * Nothing unless there is a choice.
 * @param {string} label
 * @param {string[]} options
 * @param {string} chosen
 * @param {(option: string) => void} choose
 */
function selector(label, options, chosen, choose) {
  if (options.length < 2) return '';
  /** @param {{ target: HTMLSelectElement }} event */
  const changed = ({ target }) => choose(options[target.selectedIndex] ?? '');
  return html`<label class="narrow">${label}
    <select @change=${changed}>
      ${options.map((each) => html`<option .selected=${each === chosen}>${visible(each)}</option>`)}
    </select>
  </label>`;
}
