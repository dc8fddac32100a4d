// What a page draws on, for as long as it is open.
import { Problem } from './api.js';
import { html, render } from './toolkit.js';

export class View {
  element = document.createElement('div');
  #closed = new AbortController();
  /** @type {() => unknown} */
  #content = () => '';
  /** What keeps the page from being up to date. */
  #stale = '';
  /** How the last thing that the user did has ended. */
  #outcome = { text: '', failed: false };
  #drawing = false;
  #loggedOut;

  /**
   * @param {URLSearchParams} params
   * @param {() => void} loggedOut
   */
  constructor(params, loggedOut) {
    this.params = params;
    this.#loggedOut = loggedOut;
  }

  get signal() {
    return this.#closed.signal;
  }

  /** @param {string} name */
  param(name) {
    return this.params.get(name) ?? '';
  }

  /** @param {() => unknown} content is asked again at each draw */
  show(content) {
    this.#content = content;
    this.#render();
  }

  /** At most once for each frame, however much comes. */
  draw() {
    if (this.#drawing) return;
    this.#drawing = true;
    requestAnimationFrame(() => {
      this.#drawing = false;
      this.#render();
    });
  }

  #render() {
    const { text, failed } = this.#outcome;
    const errors = [this.#stale, failed ? text : ''].filter(Boolean);
    render(
      html`<div class="notices">
          <div role="alert">${errors.map((each) => html`<p class="notice bad">${each}</p>`)}</div>
          <div role="status">${text && !failed ? html`<p class="notice good">${text}</p>` : ''}</div>
        </div>
        ${this.#content()}`,
      this.element,
    );
  }

  /**
   * Loads now, and again and again while the tab is seen.
   * @param {number} millis
   * @param {() => Promise<void>} load
   */
  async poll(millis, load) {
    for (let first = true; !this.signal.aborted; first = false) {
      if (first || !document.hidden) {
        this.#stale = await load().then(
          () => '',
          (error) => `Not up to date: ${this.#cause(error)}.`,
        );
        this.draw();
      }
      await new Promise((resolve) => setTimeout(resolve, millis));
    }
  }

  /**
   * Does what the user has asked for, and says how it went.
   * @param {() => Promise<unknown>} deed may give a sentence
   */
  async act(deed) {
    this.#outcome = { text: '', failed: false };
    this.draw();
    try {
      const said = await deed();
      if (typeof said === 'string') this.#outcome = { text: said, failed: false };
    } catch (error) {
      this.#outcome = { text: `That failed: ${this.#cause(error)}.`, failed: true };
    }
    this.draw();
  }

  /** @param {unknown} error */
  #cause(error) {
    if (error instanceof Problem && error.code === 'UNAUTHENTICATED' && !this.signal.aborted) {
      this.#loggedOut();
    }
    return error instanceof Error ? error.message : String(error);
  }

  close() {
    this.#closed.abort();
  }
}
