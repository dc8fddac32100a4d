// The actions of a row: the main one as a button, the others in a menu.
import { html } from '../toolkit.js';
import { visible } from './format.js';

const MARGIN = 8;

/** @param {Element} menu */
const itemsOf = (menu) => /** @type {HTMLElement[]} */ ([...menu.querySelectorAll('a, button')]);

/** @param {{ currentTarget: HTMLButtonElement }} event */
function link({ currentTarget: button }) {
  button.popoverTargetElement = button.nextElementSibling;
}

/** @param {{ currentTarget: HTMLElement, newState: string }} event */
function toggled({ currentTarget: menu, newState }) {
  const button = menu.previousElementSibling;
  button?.setAttribute('aria-expanded', String(newState === 'open'));
  if (newState !== 'open' || !button) return;
  const { top, bottom, right } = button.getBoundingClientRect();
  const fitsBelow = bottom + menu.offsetHeight + MARGIN < innerHeight;
  menu.style.top = `${scrollY + (fitsBelow ? bottom : Math.max(MARGIN, top - menu.offsetHeight))}px`;
  menu.style.left = `${scrollX + Math.max(MARGIN, right - menu.offsetWidth)}px`;
  itemsOf(menu)[0]?.focus({ preventScroll: true });
}

/** @param {KeyboardEvent & { currentTarget: HTMLElement }} event */
function move(event) {
  const items = itemsOf(event.currentTarget);
  const index = items.indexOf(/** @type {HTMLElement} */ (document.activeElement));
  const next = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: -1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  items.at(next % items.length)?.focus();
}

/** @param {FocusEvent & { currentTarget: HTMLElement }} event */
function left({ currentTarget: menu, relatedTarget }) {
  if (relatedTarget instanceof Node && !menu.parentElement?.contains(relatedTarget)) menu.hidePopover();
}

/** Closes before the item acts, so that a dialog returns the focus to the menu's button. */
const closeFirst = {
  capture: true,
  handleEvent: (/** @type {{ currentTarget: HTMLElement }} */ event) => event.currentTarget.hidePopover(),
};

/**
 * @param {string} subject what they act on, for screen readers
 * @param {unknown[]} all buttons and links, the main one first; empty ones are left out
 */
export function actions(subject, ...all) {
  const [main, ...others] = all.filter(Boolean);
  const menu = html`<span>
    <button type="button" class="more" aria-label="More actions for ${visible(subject)}" aria-expanded="false" @click=${link}>⋯</button>
    <div class="menu" popover @toggle=${toggled} @keydown=${move} @focusout=${left} @click=${closeFirst}>${others}</div>
  </span>`;
  return main ? html`<div class="action-group">${main}${others.length ? menu : ''}</div>` : '';
}
