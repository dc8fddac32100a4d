/** @import { AccessSettings, Acl, AclRuling, CheckAclRequest } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may } from '../api.js';
import { badge, count, name, visible } from '../parts/format.js';
import { choice, field, form, QOS } from '../parts/forms.js';
import { committed, reviewChange } from '../parts/impact.js';
import { heading, row, section, table } from '../parts/layout.js';
import { RuleEditor } from '../parts/rule-editor.js';
import { effectiveState, inheritedRules } from '../parts/user-access.js';
import { html } from '../toolkit.js';

const PUT = 'AclService/PutAcl';
const UPDATE = 'AclService/UpdateAccessSettings';

/** @param {View} view */
export function acl(view) {
  const owner = { user: view.param('user'), group: view.param('group') };
  const global = !owner.user && !owner.group;
  /** @type {AccessSettings | undefined} */
  let settings;
  /** @type {Acl | undefined} */
  let stored;
  /** @type {Awaited<ReturnType<typeof inheritedRules>> | undefined} */
  let inherited;
  /** @type {unknown} */
  let state;
  let editor = new RuleEditor(view, global, []);

  view.hasUnsaved = () => editor.isChanged();

  async function loadRules() {
    stored = await call('AclService/GetAcl', owner);
    editor = new RuleEditor(view, global, stored.rules);
  }
  async function save() {
    const named = Object.fromEntries(Object.entries(owner).filter(([, value]) => value));
    const request = { ...named, rules: editor.rules(), ifRevision: stored?.revision };
    const saved = await reviewChange(
      'Save these rules?',
      (dryRun) => call(PUT, { ...request, dryRun }),
      'Rules saved.',
    );
    if (saved) await loadRules();
    return saved;
  }
  const rules = () => html`<p class="quiet">
      A matching deny rule overrides all allow rules. In a filter, <code>%u</code> is the user name and <code>%c</code> the client ID.
      Rules can be <a href="#/acl">global</a>, or belong to a <a href="#/users">user</a> or <a href="#/groups">group</a>.
    </p>
    <fieldset ?disabled=${!may(PUT)}>${editor.forms.length ? editor.forms : html`<p>No rules.</p>`}</fieldset>
    ${row(
      view.button('Add rule', PUT, async () => editor.add()),
      view.button('Dry run and save', PUT, save),
      editor.isChanged() ? badge('warn', 'unsaved changes') : '',
    )}`;
  const check = checker(view, owner);

  view.show(() => [
    heading(
      global ? 'Access control' : html`ACL of ${owner.user ? 'user' : 'group'} ${name(owner.user || owner.group)}`,
      state,
    ),
    global && settings ? section('Defaults', defaults(view, settings)) : '',
    stored && section(global ? 'Global rules' : 'Rules', rules()),
    inherited && section('Inherited rules', inherited.rules),
    (inherited ?? stored)?.files.map(({ path, ruleCount, rules }) =>
      section(
        `ACL file ${path} (read-only)`,
        html`<pre class="payload">${visible(rules.join('\n'))}</pre>
      <p class="quiet">Showing ${count(rules.length)} of ${count(ruleCount)} rules.</p>`,
      ),
    ),
    section('Check access', check()),
  ]);
  view.act(loadRules);
  view.poll(5000, async () => {
    if (global) settings = await call('AclService/GetAccessSettings');
    else inherited = await inheritedRules(owner.user);
    if (owner.user) state = await effectiveState(owner.user);
  });
}

/**
 * @param {View} view
 * @param {AccessSettings} settings
 */
function defaults(view, settings) {
  /**
   * @param {'denyAnonymous' | 'denyByDefault'} key
   * @param {string[]} open the listeners that allow it
   * @param {string} tighten
   * @param {string} relax
   */
  function setting(key, open, tighten, relax) {
    const label = settings[key] ? relax : tighten;
    const next = key === 'denyByDefault' && settings[key] ? { allowByDefault: true } : { [key]: !settings[key] };
    const change = () => reviewChange(`${label}?`, (dryRun) => call(UPDATE, { ...next, dryRun }), 'Setting saved.');
    return row(
      open.length ? html`${badge('warn', 'allowed')} on ${open.join(', ')}` : badge('good', 'denied'),
      view.button(label, UPDATE, change),
    );
  }
  const anonymous = Object.entries(settings.anonymousListeners).map(([listener, from]) =>
    from === 'loopback' ? `${listener} (from localhost)` : listener,
  );
  const undecided = settings.defaultAllowListeners.length > 0 && !settings.denyByDefault && !settings.allowByDefault;
  const choose = row(
    'Choose the default before you add an allow rule.',
    view.button('Keep allowing', UPDATE, async () =>
      committed('Setting saved.', await call(UPDATE, { allowByDefault: true })),
    ),
  );
  return html`<div class="columns">
    <div><h3>Anonymous clients</h3>${setting('denyAnonymous', anonymous, 'Require authentication', 'Revert to auth.allowAnonymous')}</div>
    <div><h3>Topics without a matching rule</h3>${setting('denyByDefault', settings.defaultAllowListeners, 'Deny by default', 'Allow by default')}${undecided ? choose : ''}</div>
  </div>`;
}

/**
 * @param {View} view
 * @param {{ user: string, group: string }} owner
 */
function checker(view, owner) {
  /** @type {AclRuling[]} */
  let rulings = [];
  const fields = [
    field('User', 'user', { value: owner.user, hint: 'empty for anonymous' }),
    field('Client ID', 'client'),
    choice('Action', 'action', { publish: 'PUBLISH', subscribe: 'SUBSCRIBE' }),
    field('Topic', 'topic', { required: true }),
    choice('QoS', 'qos', QOS, '1'),
  ];
  const query = form('Check', fields, (get) =>
    view.act(async () => {
      const action = /** @type {CheckAclRequest['action']} */ (get('action'));
      const request = {
        user: get('user'),
        clientId: get('client'),
        groups: owner.group ? [owner.group] : [],
        action,
        topic: get('topic'),
        qos: Number(get('qos')),
      };
      rulings = [];
      rulings = (await call('AclService/CheckAcl', request)).nodes;
    }),
  );
  /** @type {Record<string, (ruling: AclRuling) => unknown>} */
  const columns = {
    Node: (each) => each.node,
    Result: (each) =>
      each.error ? badge('warn', 'unknown') : each.allowed ? badge('good', 'allowed') : badge('bad', 'denied'),
    'Decided by': (each) => visible(each.error || each.by),
  };
  return () => [query, table('Result', rulings, columns, 'Checks the saved rules on every node.')];
}
