// Paging through a list by page tokens.
/** @import { View } from '../view.js' */
import { html } from '../toolkit.js';

export const PAGE_SIZE = 50;

/** @template {{ nextPageToken: string }} P */
export class Pager {
  /** @type {P | undefined} */
  page;
  /** The token of each page up to the shown one. */
  #tokens = [''];
  #wanted = this.#tokens;
  #view;
  #fetch;
  #rows;

  /**
   * @param {View} view
   * @param {(paging: { pageToken: string, pageSize: number }) => Promise<P>} fetch
   * @param {(page: P) => unknown[]} rows
   */
  constructor(view, fetch, rows) {
    this.#view = view;
    this.#fetch = fetch;
    this.#rows = rows;
  }

  get token() {
    return this.#tokens.at(-1) ?? '';
  }

  reload = async () => {
    const wanted = this.#wanted;
    let page = await this.#fetch({ pageToken: wanted.at(-1) ?? '', pageSize: PAGE_SIZE });
    // A page may be empty although more follow.
    while (!this.#rows(page).length && page.nextPageToken && wanted === this.#wanted && !this.#view.signal.aborted) {
      page = await this.#fetch({ pageToken: page.nextPageToken, pageSize: PAGE_SIZE });
    }
    if (wanted !== this.#wanted) return;
    this.page = page;
    this.#tokens = wanted;
  };

  /** Goes to the first page by default. */
  turn(tokens = ['']) {
    this.#wanted = tokens;
    this.#view.act(this.reload);
  }

  controls(next = this.page?.nextPageToken ?? '') {
    const tokens = this.#tokens;
    if (!next && tokens.length < 2) return '';
    return html`<div class="row pager">
      <button type="button" ?disabled=${tokens.length < 2} @click=${() => this.turn(tokens.slice(0, -1))}>Previous</button>
      <button type="button" ?disabled=${!next} @click=${() => this.turn([...tokens, next])}>Next</button>
      <span class="quiet" role="status">Page ${tokens.length}</span>
    </div>`;
  }
}
