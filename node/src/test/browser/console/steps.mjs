// What a user does and sees in the console.
import assert from 'node:assert/strict';
import axe from 'axe-core';

export const MARKUP = `<img src=x onerror=alert(1)>"'><script>alert(2)<&script>javascript:alert(3)`;

export const sees = (where, text) => where.getByText(text).first().waitFor();
export const press = (where, name) => where.getByRole('button', { name, exact: true }).click();
export const part = (tab, title) =>
  tab.locator('section', { has: tab.getByRole('heading', { name: title, exact: true }) });
export const pageOf = (id) => `client?${new URLSearchParams({ id })}`;

export async function assertAccessible(tab) {
  if (!(await tab.evaluate(() => 'axe' in window))) await tab.evaluate(axe.source);
  const { violations } = await tab.evaluate(() => axe.run({ resultTypes: ['violations'] }));
  const found = violations.map((each) => `${each.id}: ${each.nodes.map((node) => node.html).join(' ')}`);
  assert.deepEqual(found, [], tab.url());
}

export const follow = (where, name) => where.getByRole('link', { name, exact: true }).click();
export const rowOf = (tab, text) => tab.getByRole('row').filter({ hasText: text });
export const closed = (client) => new Promise((resolve) => client.once('close', resolve));

/** Fills fields by the start of their label. An array selects an option. */
export async function fill(where, values) {
  for (const [label, value] of Object.entries(values)) {
    const input = where.getByLabel(new RegExp(`^\\s*${label}\\b`)).first();
    await (Array.isArray(value) ? input.selectOption(value) : input.fill(value));
  }
}

/** Completes the dialog whose confirming button has that label. */
export async function confirm(tab, label, values = {}) {
  const dialog = tab.getByRole('dialog', { name: label });
  await fill(dialog, values);
  await press(dialog, label);
  await dialog.waitFor({ state: 'detached' }).catch(async () => assert.fail(await dialog.innerText()));
}

export async function takeSecret(tab) {
  const secret = await tab.getByRole('textbox', { name: 'Secret' }).inputValue();
  await press(tab, 'Done');
  await tab.locator('dialog').waitFor({ state: 'detached' });
  assert.ok(!(await tab.content()).includes(secret));
  return secret;
}

export const PHONE = { viewport: { width: 390, height: 844 } };

/** Presses the main action of a row or heading, or else the one in its menu. */
export async function act(where, name) {
  const button = where.getByRole('button', { name, exact: true, includeHidden: true });
  await button.waitFor({ state: 'attached' });
  if (!(await button.isVisible())) await where.getByRole('button', { name: /^More actions/ }).click();
  await button.click();
}

/** Seen whole without scrolling. */
export async function assertInView(element) {
  await element.waitFor();
  const { x, y, width, height } = await element.boundingBox();
  const screen = element.page().viewportSize();
  const box = `${element} is at ${x}, ${y} with ${width} × ${height} pixels`;
  assert.ok(x >= 0 && y >= 0 && x + width <= screen.width && y + height <= screen.height, box);
}

/** Opens each page, waits for its text, and checks that it is accessible and no wider than the screen. */
export async function checkPages(tab, pages) {
  for (const [page, text] of Object.entries(pages)) {
    await tab.goto(new URL(`#/${page}`, tab.url()).href);
    await sees(tab.getByRole('main'), text);
    await assertAccessible(tab);
    assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), tab.viewportSize().width, page);
  }
}
