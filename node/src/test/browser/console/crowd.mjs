// Clients that MQTT.js has no means for: very many, and sensors.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';

const AT_ONCE = 300;

export const crowdId = (i) => `meter-${String(i).padStart(6, '0')}`;

/** Leaves that many durable sessions of MQTT 3.1.1. */
export async function leaveSessions(plant, count) {
  let next = 0;
  async function oneAfterTheOther() {
    for (let i = next++; i < count; i = next++) {
      const id = Buffer.from(crowdId(i));
      const socket = connect(plant.nodes[i % plant.nodes.length].port, plant.host);
      socket.write(Buffer.from([0x10, 12 + id.length, 0, 4, ...Buffer.from('MQTT'), 4, 0, 0, 60, 0, id.length, ...id]));
      const [connack] = await once(socket, 'data');
      socket.resetAndDestroy(); // or each would hold its port for a minute
      if (connack[3] !== 0) throw new Error(`${id} was refused with ${connack[3]}`);
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, oneAfterTheOther));
}

/** Connects a client of MQTT-SN, which then stays silent. */
export async function connectSensor(plant, clientId) {
  const socket = createSocket('udp4');
  const packet = [6 + clientId.length, 0x04, 0x04, 0x01, 0x0e, 0x10, ...Buffer.from(clientId)];
  socket.send(Buffer.from(packet), plant.nodes[0].sensors, plant.host);
  await once(socket, 'message');
  socket.unref();
}
