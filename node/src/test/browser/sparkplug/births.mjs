// An edge node publishes its births. A later subscriber prints the first metric of each retained certificate.
import { on, once } from 'node:events';
import mqtt from 'mqtt';
import sparkplug from 'sparkplug-client';

const serverUrl = process.argv[2];
const birth = (name, value) => ({ timestamp: Date.now(), metrics: [{ name, value, type: 'Int32' }] });

async function subscribe() {
  const client = await mqtt.connectAsync(serverUrl);
  const messages = on(client, 'message');
  await client.subscribeAsync('$sparkplug/certificates/spBv1.0/mill/#');
  return async () => [(await messages.next()).value, (await messages.next()).value];
}

const live = await subscribe();
const edge = sparkplug.newClient({
  serverUrl,
  username: '',
  password: '',
  groupId: 'mill',
  edgeNode: 'npm',
  clientId: 'npm-edge',
});
await once(edge, 'birth');
edge.publishNodeBirth(birth('rpm', 1450));
edge.publishDeviceBirth('pump', birth('bar', 6));
await live();

const retained = await subscribe();
for (const [topic, payload] of await retained()) {
  const [{ name, value }] = edge.decodePayload(payload).metrics;
  console.log(`${topic.split('/')[4]} ${name}=${value}`);
}
process.exit(0);
