// Securing a broker and adding a sink in the console, on one node with default settings.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Plant } from './plant.mjs';
import { closed, confirm, fill, follow, press, rowOf, sees, takeSecret } from './steps.mjs';

const plant = new Plant();
after(() => plant.close());

test('a new user secures the broker, and adds a device and a PostgreSQL sink', async () => {
  await plant.startStandalone();
  const anonymous = closed(await plant.connect('anonymous'));
  const tab = await plant.open('', { role: null });
  await sees(tab, 'Healthy');
  await sees(tab, 'carillon init HOST');
  await follow(tab, 'Secure the broker');
  await press(tab, 'Add rule');
  await fill(tab, { 'Topic filters': 'devices/%u/#' });
  for (const step of ['Dry run and save', 'Require authentication', 'Deny by default']) {
    await press(tab, step);
    await confirm(tab, 'Apply');
  }
  await anonymous;
  await assert.rejects(plant.connect('anonymous'), /Not authorized/);

  await follow(tab, 'Users');
  await press(tab, 'Add user');
  await confirm(tab, 'Create', { Name: 'press-1' });
  const device = await plant.connect('press-1', { username: 'press-1', password: await takeSecret(tab) });
  await sees(tab, 'Remote devices cannot reach this broker');

  await follow(tab, 'Sinks and bridges');
  await follow(tab, 'Add sink');
  await fill(tab, {
    Name: 'history',
    Topics: 'devices/#',
    'Database URL': process.env.POSTGRES_URL,
    Password: process.env.POSTGRES_PASSWORD,
  });
  await press(tab, 'Test');
  await confirm(tab, 'Send');
  await press(tab, 'Save');
  await sees(rowOf(tab, 'history'), 'running');

  await assert.rejects(device.publishAsync('devices/press-2/celsius', '0', { qos: 1 }), /Not authorized/);
  await device.publishAsync('devices/press-1/celsius', '61.5', { qos: 1 });
  await rowOf(tab, 'history').getByRole('cell', { name: '1', exact: true }).waitFor();
  assert.deepEqual(tab.faults, []);
});
