// Edits a list of ACL rules.
/** @import { AclRule, Given } from 'carillon' */
/** @import { View } from '../view.js' */
import { html, render } from '../toolkit.js';
import { checkbox, choice, inputOf, QOS, textArea, valuesOf } from './forms.js';

const ACTIONS = { 'publish and subscribe': 'all', publish: 'publish', subscribe: 'subscribe' };

export class RuleEditor {
  /**
   * A form for each rule, so that adding or removing one keeps the input of the others.
   * @type {HTMLFormElement[]}
   */
  forms = [];
  #view;
  #global;
  #saved;

  /**
   * @param {View} view
   * @param {boolean} global whether the rules apply to all clients
   * @param {AclRule[]} rules
   */
  constructor(view, global, rules) {
    this.#view = view;
    this.#global = global;
    for (const rule of rules) this.add(rule);
    this.#saved = this.#input();
  }

  #input() {
    return JSON.stringify(this.forms.map(inputOf));
  }

  isChanged() {
    return this.#input() !== this.#saved;
  }

  /** @param {AclRule} [rule] */
  add(rule) {
    const element = document.createElement('form');
    element.className = 'row rule';
    element.addEventListener('submit', (event) => event.preventDefault());
    element.addEventListener('input', () => this.#view.draw());
    const remove = async () => {
      this.forms = this.forms.filter((each) => each !== element);
    };
    const restricted =
      !!rule && (rule.clients.length > 0 || rule.anonymous || rule.maxQos < 2 || rule.retain === false);
    render(
      html`${choice('Effect', 'effect', { allow: 'allow', deny: 'deny' }, rule?.deny ? 'deny' : 'allow')}
      ${choice('Action', 'action', ACTIONS, rule?.allow || rule?.deny)}
      ${textArea('Topic filters, one per line', 'topics', { value: rule?.topics.join('\n'), hint: 'e.g. devices/%u/#', rows: 1 })}
      ${this.#view.button('Remove', 'AclService/PutAcl', remove)}
      <details ?open=${restricted}>
        <summary>Conditions</summary>
        <div class="row">
          ${textArea('Only these client IDs, one per line', 'clients', { value: rule?.clients.join('\n'), rows: 1 })}
          <div class="row if-allow">
            ${choice('Maximum QoS', 'maxQos', { ...QOS, 2: '' }, rule && rule.maxQos < 2 ? String(rule.maxQos) : '')}
            ${choice('Retain flag', 'retain', { allowed: '', denied: 'no' }, rule?.retain === false ? 'no' : '')}
          </div>
          ${this.#global ? checkbox('Only anonymous clients', 'anonymous', rule?.anonymous) : ''}
        </div>
      </details>`,
      element,
    );
    this.forms = [...this.forms, element];
  }

  /** @returns {Given<AclRule>[]} */
  rules() {
    return this.forms.map(valuesOf).map((get) => ({
      [get('effect')]: get('action'),
      topics: lines(get('topics')),
      clients: lines(get('clients')),
      anonymous: !!get('anonymous'),
      ...(get('effect') === 'allow' && {
        maxQos: get('maxQos') ? Number(get('maxQos')) : undefined,
        retain: get('retain') ? false : undefined,
      }),
    }));
  }
}

/** @param {string} text not trimmed: spaces are significant in topics and client IDs */
const lines = (text) => text.split('\n').filter(Boolean);
