// MQTT.js for `apps --reconnects`: URL VERSION CLIENT_ID TOPIC
const [url, version, clientId, topic] = process.argv.slice(2);
const client = require('mqtt').connect(url, { clientId, protocolVersion: Number(version) });
client.on('connect', () => client.subscribe(topic));
client.on('message', (_, payload) => console.log(payload.toString()));
client.on('error', (error) => console.error(error.message));
