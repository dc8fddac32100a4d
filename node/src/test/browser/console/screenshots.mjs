// Draws the manual's images: the console of three nodes with some clients at work.
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Plant } from './plant.mjs';
import { fill, press } from './steps.mjs';

const FOLDER = new URL('../../../../docs/images/', import.meta.url);

/** How long the charts get to fill; they have room for 300. */
const SECONDS = Number(process.argv[2] ?? 200);

const plant = new Plant();
let traffic;
const topicOf = (i) => `plant/hall-${1 + (i % 3)}/press-${i}/temperature`;
const reading = () => JSON.stringify({ celsius: Number((60 + 5 * Math.random()).toFixed(1)) });

async function draw(name, page, text, { prepare, ...options } = {}) {
  const tab = await plant.open(page, options);
  await prepare?.(tab);
  await tab.getByText(text).first().waitFor();
  await tab.locator('.health').waitFor();
  await pause(1000); // for the parts that load later
  await tab.screenshot({ path: fileURLToPath(new URL(`${name}.png`, FOLDER)) });
  await tab.close();
}

try {
  plant.hasBridge = false; // it would fail together with the node that is killed
  await plant.start();
  await (await plant.connect('dashboard', { webSocket: true })).subscribeAsync('plant/#');
  await (await plant.connect('historian', { node: 1, durable: true })).subscribeAsync('plant/hall-1/#', { qos: 1 });
  await (await plant.connect('hall-display', { node: 2, durable: true })).subscribeAsync('plant/+/temperature', {
    qos: 1,
  });
  const away = await plant.connect('service-tablet', { durable: true });
  await away.subscribeAsync('plant/hall-2/press-1/#', { qos: 1 });
  await away.endAsync();
  const presses = [];
  for (let i = 1; i <= 6; i++)
    await plant.call('UserService/CreateUser', {
      name: `press-${i}`,
      generateSecret: true,
      groups: ['presses'],
      description: `Hall ${1 + (i % 3)}`,
      disabled: i === 4,
    });
  await plant.call('BanService/AddBan', { ban: { kind: 'USER', value: 'press-6', reason: 'flooding' } });
  traffic = setInterval(() => {
    for (const [i, device] of presses.entries()) {
      if (device.connected && Math.random() < 0.9) device.publish(topicOf(i), reading(), { qos: 1, retain: true });
    }
  }, 1000);
  for (let second = 0; second < SECONDS; second++) {
    if (presses.length < 60) presses.push(await plant.connect(`press-${presses.length}`, { node: second % 3 }));
    await pause(1000);
  }
  await draw('overview', '?range=5m', 'Healthy');
  await draw('explain', `explain?client=hall-display&topic=${topicOf(1)}&publisher=press-1`, 'stops here', {
    viewport: { width: 1280, height: 1000 },
  });
  const tablet = await plant.connect('service-tablet', { durable: true });
  await new Promise((resolve) => tablet.once('close', resolve).publish('photos', Buffer.alloc(2 << 20), () => {}));
  await pause(5000);
  await draw('client', 'client?id=service-tablet', 'celsius', {
    colorScheme: 'dark',
    viewport: { width: 1280, height: 1000 },
  });
  await draw('topics', 'topics', 'Last message', {
    colorScheme: 'dark',
    viewport: { width: 1280, height: 1000 },
    async prepare(tab) {
      await tab.getByText('Live topics:').waitFor();
      for (const level of ['temperature', 'oil', 'coolant'])
        await presses[1].publishAsync(topicOf(1).replace('temperature', level), reading(), { qos: 1 });
      for (const name of [/^plant/, /^hall-2/, /^press-1$/, /^temperature/])
        await tab.getByRole('button', { name }).click();
    },
  });
  const viewport = { width: 1280, height: 720 };
  await draw('users', 'users', 'flooding', { viewport });
  await plant.call('AclService/UpdateAccessSettings', { allowByDefault: true });
  await plant.call('GroupService/PutGroup', {
    name: 'presses',
    rules: [{ allow: 'publish', topics: ['plant/+/%u/#'], maxQos: 1 }],
  });
  await draw('user-acl', 'acl?user=press-6', 'flooding', { viewport });
  await draw('acl', 'acl', 'would lose access', {
    async prepare(tab) {
      await press(tab, 'Add rule');
      await fill(tab, { Effect: ['deny'], Action: ['subscribe'], 'Topic filters': 'plant/#' });
      await press(tab, 'Dry run and save');
    },
  });
  await draw('sink', 'sink', 'Database URL', {
    viewport: { width: 1280, height: 1000 },
    prepare: (tab) => fill(tab, { Name: 'history', Topics: 'plant/#' }),
  });
  await draw('rule', 'rule', '34.52', {
    viewport: { width: 1280, height: 1000 },
    prepare: (tab) =>
      fill(tab, {
        Name: 'frost',
        Topics: 'farm/+/air',
        Condition: 'payload.value < 2',
        Values: 'sensor=client\nfahrenheit=payload.value * 1.8 + 32',
        'Output topic': `alarms/frost/\${topic[1]}`,
        'Sample topic': 'farm/p7/air',
      }),
  });
  await draw('audit', 'audit', 'CreateUser', { viewport });
  await draw('listeners', 'listeners', 'CN=broker.example', { viewport });
  plant.kill(plant.nodes[2]);
  await pause(20_000);
  for (let i = 2; i < presses.length; i += 3) presses[i] = await plant.connect(`press-${i}`, { node: i % 2 });
  await pause(30_000);
  await draw('failure', '?range=5m', 'went down');
} finally {
  clearInterval(traffic);
  await plant.close();
}
