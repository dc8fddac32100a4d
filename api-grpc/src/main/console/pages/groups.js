/** @import { UserGroup } from 'carillon' */
/** @import { View } from '../view.js' */

import { call, may } from '../api.js';
import { ask } from '../parts/dialog.js';
import { address, badge, name, rulesLink, visible } from '../parts/format.js';
import { field, form, pattern } from '../parts/forms.js';
import { committed, reviewChange } from '../parts/impact.js';
import { heading, table } from '../parts/layout.js';
import { actions } from '../parts/menu.js';
import { Pager } from '../parts/pager.js';
import { html } from '../toolkit.js';

const PUT = 'GroupService/PutGroup';
const DELETE = 'GroupService/DeleteGroup';

/** @param {View} view */
export function groups(view) {
  let wanted = '';
  const pager = new Pager(
    view,
    (paging) => call('GroupService/ListGroups', { name: wanted, includeImplicit: true, ...paging }),
    (page) => page.groups,
  );
  const search = form('Search', [field('Group', 'name', { hint: 'substring, or plant-*' })], (get) => {
    wanted = pattern(get('name'));
    pager.turn();
  });
  /** @param {UserGroup} group */
  const buttons = (group) =>
    actions(
      group.name,
      view.button('Edit', PUT, () => edit(group)),
      view.button(group.disabled ? 'Enable' : 'Disable', PUT, () => toggle(group)),
      group.revision === '0' ? '' : view.button('Delete', DELETE, () => remove(group)),
    );
  /** @type {Record<string, (group: UserGroup) => unknown>} */
  const columns = {
    Group: (each) => name(each.name),
    State: (each) => (each.disabled ? badge('bad', 'disabled') : badge('good', 'enabled')),
    Source: (each) => visible(each.sources.join(', ')),
    Description: (each) => visible(each.description),
    Users: (each) => html`<a href=${address('users', { group: each.name })}>Members</a>`,
    ACL: (each) => rulesLink({ group: each.name }, each.rules.length),
    ...(may(PUT) && { Actions: buttons }),
  };
  view.show(
    () => html`${heading('Groups', view.button('Add group', PUT, edit))}
    <section>${search} ${pager.summary('group')} ${table('Groups', pager.page?.groups, columns, 'No groups found.')} ${pager.controls()}</section>`,
  );
  view.load(pager.reload);
}

/** @param {UserGroup} group */
const unchanged = ({ revision, sources: _, ...rest }) => ({ ...rest, ifRevision: revision });

/** @param {UserGroup} [group] */
function edit(group) {
  const fields = [
    group ? '' : field('Name', 'name', { required: true }),
    field('Description', 'description', { value: group?.description }),
  ];
  return ask(
    'Save',
    group ? html`Edit ${name(group.name)}.` : 'Add a group. Its ACL rules apply to all members.',
    fields,
    async (get) => {
      const base = group ? unchanged(group) : { name: get('name'), ifRevision: '0' };
      return committed('Group saved.', await call(PUT, { ...base, description: get('description') }));
    },
  );
}

/** @param {UserGroup} group */
const toggle = (group) =>
  reviewChange(
    html`${group.disabled ? 'Enable' : 'Disable'} the group ${name(group.name)}?`,
    (dryRun) => call(PUT, { ...unchanged(group), disabled: !group.disabled, dryRun }),
    'Group saved.',
  );

/** @param {UserGroup} group */
const remove = (group) =>
  reviewChange(
    html`Delete the group ${name(group.name)} and its rules?`,
    (dryRun) => call(DELETE, { name: group.name, dryRun }),
    'Group deleted.',
  );
