// Tests of what the person on call needs: finding things, and seeing causes on any screen.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible, assertInView, fill, follow, MARKUP, PHONE, part, press, rowOf, sees } from './steps.mjs';

const focused = (tab) => tab.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);

export function onCallTests(plant, open) {
  async function find(tab, text) {
    await tab.keyboard.press('/');
    await tab.keyboard.type(text);
    await tab.keyboard.press('Enter');
    await tab.getByRole('heading', { name: `Results for ${text}` }).waitFor();
  }

  test('the navigation has four groups, and folds into a menu on a phone', async () => {
    const tab = await open('', PHONE);
    const pages = tab.getByRole('navigation');
    assert.equal(await pages.isVisible(), false);
    await press(tab, 'Menu');
    assert.deepEqual(await pages.getByRole('heading').allTextContents(), ['Cluster', 'Devices', 'Messages', 'Access']);
    await assertAccessible(tab);
    await follow(pages, 'Work queues');
    await assertInView(tab.getByRole('heading', { name: 'Work queues' }));
  });

  test('one box finds a client, user, topic, address and rejected device', async () => {
    await plant.call('UserService/CreateUser', { name: 'boiler', password: 'the right one', description: 'Cellar' });
    const boiler = await plant.connect('boiler-1', { username: 'boiler', password: 'the right one', node: 1 });
    await boiler.subscribeAsync('cellar/+/heat');
    await boiler.publishAsync('cellar/boiler/heat', '60', { qos: 1, retain: true });
    await assert.rejects(plant.connect('boiler-2', { username: 'boiler', password: 'the wrong one', node: 2 }));
    const tab = await open('', { role: 'read' });
    await find(tab, 'boiler');
    await sees(part(tab, 'Clients'), 'boiler-1');
    await sees(part(tab, 'Users'), 'Cellar');
    await sees(part(tab, 'Topics'), 'cellar/boiler/heat');
    await assertAccessible(tab);
    await follow(part(tab, 'Denials'), 'boiler-2');
    await sees(tab.locator('.verdict'), /password/);
    await sees(part(tab, 'Recent events'), 'rejected');

    const { connection } = await plant.call('ClientService/GetClient', { clientId: 'boiler-1' });
    await find(tab, connection.address);
    await sees(part(tab, 'Clients at this address'), 'boiler-1');
    await find(tab, 'cellar/boiler/heat');
    await sees(part(tab, 'Subscribers of this topic'), 'cellar/+/heat');
    await follow(part(tab, 'Topics'), 'cellar/boiler/heat');
    await sees(part(tab, 'Message'), '2 B');
    await find(tab, 'no such thing');
    await sees(tab, 'Nothing found');
    await boiler.publishAsync('cellar/boiler/heat', '', { qos: 1, retain: true });
  });

  test('clients are filtered by address and connection time, and counted', async () => {
    await plant.connect('filtered-1');
    await plant.connect('filtered-2', { node: 1 });
    const tab = await open('clients?id=filtered', { timezoneId: 'Asia/Kolkata' });
    const inKolkata = (minutes) => new Date(Date.now() + (330 + minutes) * 60_000).toISOString().slice(0, 16);
    for (const [values, expected] of [
      [{ Address: '10.0.0.0/8' }, 'No matching clients.'],
      [{ Address: '127.0.0.0/8' }, /^2 clients$/],
      [{ Address: '10.0.0.0/99' }, 'network must be an IP address or a network'],
      [{ Address: '127.', Node: 'n2' }, /^1 client$/],
      [{ Node: '', Connected: ['over an hour ago'] }, 'No matching clients.'],
      [{ Connected: ['in the last 15 minutes'] }, /^2 clients$/],
      [{ Connected: ['between…'], From: inKolkata(-20), Until: inKolkata(-10) }, 'No matching clients.'],
      [{ Until: inKolkata(10) }, /^2 clients$/],
    ]) {
      await fill(tab.getByRole('main'), values);
      await press(tab, 'Search');
      await sees(tab, expected);
    }
  });

  test('the menu of a row works by keyboard', async () => {
    const tab = await open('users?name=boiler');
    const more = tab.getByRole('button', { name: 'More actions for boiler' });
    await rowOf(tab, 'Cellar').getByRole('button', { name: 'Edit' }).focus();
    await tab.keyboard.press('Tab');
    await tab.keyboard.press('Enter');
    await tab.locator('.menu :focus').waitFor();
    assert.equal(await focused(tab), 'Rotate password');
    await assertAccessible(tab);
    await tab.keyboard.press('ArrowUp');
    assert.equal(await focused(tab), 'Delete');
    await tab.keyboard.press('Enter');
    await sees(tab.getByRole('dialog'), 'Delete boiler');
    await tab.keyboard.press('Escape');
    await more.and(tab.locator(':focus')).waitFor();
    await tab.getByRole('button', { name: 'Skip to content' }).press('Enter');
    await tab.locator('main:focus').waitFor();
  });

  test('busy topics and slow consumers are listed', async () => {
    const stuck = await plant.connect('lagging', { node: 1, properties: { receiveMaximum: 1 } });
    stuck.handleMessage = () => {}; // never acknowledges
    await stuck.subscribeAsync('busy/#', { qos: 1 });
    const source = await plant.connect('source');
    const tab = await open('busy-topics', { role: 'read' });
    const timer = setInterval(() => source.publish(`busy/${MARKUP}`, 'x', { qos: 1 }), 100);
    try {
      await sees(part(tab, 'Busiest topics').getByRole('row').nth(1), MARKUP);
      await sees(part(tab, 'Busiest clients'), 'source');
      await find(tab, 'busy');
      await sees(part(tab, 'Active topics'), MARKUP);
    } finally {
      clearInterval(timer);
    }
    await follow(tab, 'Slow consumers');
    await sees(rowOf(tab, 'lagging'), /^(behind|stuck)$/);
    await assertAccessible(tab);
    stuck.end(true);
  });

  test('a node has a page, and its charts keep their range in the address', async () => {
    const tab = await open('');
    await follow(part(tab, 'Nodes'), 'n2');
    await tab.getByRole('img', { name: /^used: now [1-9].*n2 started/ }).waitFor();
    await sees(part(tab, 'Certificates'), 'CN=broker.example');
    await Promise.all([tab.waitForRequest((each) => each.postData()?.includes('"21600s"')), press(tab, '6 h')]);
    await tab.reload();
    await tab.getByRole('button', { name: '6 h', pressed: true }).waitFor();
    await part(tab, 'Load').getByRole('link').click();
    await sees(tab, 'filtered-2');
    assert.equal(await tab.getByText('filtered-1').count(), 0);
  });

  test('changes are sentences, in the audit log and on the overview', async () => {
    await plant.call('UserService/UpdateUser', { name: 'boiler', disabled: true });
    await plant.call('BanService/AddBan', { ban: { kind: 'CLIENT', value: 'a, b', reason: "it's loud" } });
    await plant.call('BanService/LiftBan', { kind: 'CLIENT', value: 'a, b' });
    await assert.rejects(plant.call('UserService/RemoveUser', { name: 'absent' }));
    const tab = await open('audit');
    await sees(rowOf(tab, 'admin-token disabled user boiler'), /^(today|yesterday) \d\d:\d\d:\d\d$/);
    await sees(rowOf(tab, 'admin-token banned a, b'), "reason: it's loud");
    await sees(rowOf(tab, 'tried to delete user absent'), 'not found');
    await follow(tab, 'Overview');
    await assertInView(part(tab, 'What changed').getByText('removed the ban on a, b'));
  });

  test('a phone shows causes and errors without scrolling sideways', async () => {
    const tab = await open('denials?search=boiler-2', PHONE);
    await assertInView(rowOf(tab, 'boiler-2').locator('[data-label=Cause]'));
    plant.target.status = 503;
    await plant.call('MessageService/Publish', { topic: 'alarms/phone', qos: 1 });
    await tab.goto(`${plant.url}/#/sinks`);
    await assertInView(tab.getByText('HTTP 503'));
    plant.target.status = 200;
    await sees(tab, 'running');
  });
}
