// Holds the OpenAPI document against what each route answers.
import assert from 'node:assert/strict';
import Ajv from 'ajv/dist/2020.js';

/** Requests that are answered with 200, by operation; any other gets an empty one. */
const REQUESTS = {
  post_publish_topic: { topic: 'api/a', retain: true },
  post_publish: { messages: [{ topic: 'api/b' }, { topic: 'api/#' }] },
  get_subscribe_filter: { filter: 'api/#' },
  get_retained_topic: { topic: 'api/a' },
  delete_retained_topic: { topic: 'api/a' },
  get_clients_clientId: { clientId: 'api-1' },
  delete_clients_clientId: { clientId: 'api-1' },
  delete_sessions_clientId: { clientId: 'api-1' },
  get_queues_clientId: { clientId: 'api-2' },
  delete_queues_clientId: { clientId: 'api-2' },
  get_explain: { clientId: 'api-2', topic: 'api/a' },
  get_trace: { clientId: 'api-2' },
  delete_bans_value: { value: 'api-9', kind: 'CLIENT' },
  delete_users_name: { name: 'api' },
  ClientService_GetClient: { clientId: 'api-2' },
  ClientService_DisconnectClient: { clientId: 'api-3' },
  ClientService_DeleteSession: { clientId: 'api-3' },
  ClientService_GiveSession: { clientId: 'api-2', userName: 'api' },
  ClientService_ListQueue: { clientId: 'api-2', payloads: true },
  ClientService_PurgeQueue: { clientId: 'api-2' },
  MessageService_ListReceivers: { topic: 'api/a' },
  MessageService_PurgeRetained: { filter: 'api/#' },
  MessageService_Publish: { topic: 'api/b' },
  MessageService_PublishBatch: { messages: [{ topic: 'api/b' }] },
  MessageService_Subscribe: { filter: 'api/#' },
  DiagnosisService_Explain: { clientId: 'api-2', topic: 'api/a' },
  DiagnosisService_Trace: { clientId: 'api-2' },
  DiagnosisService_ListDisconnects: { clientId: 'api-1' },
  ClusterService_ResumeNode: { node: 'n1' },
  BanService_AddBan: { ban: { kind: 'CLIENT', value: 'api-8' } },
  BanService_LiftBan: { kind: 'CLIENT', value: 'api-8' },
  UserService_AddUser: { name: 'api2', password: btoa('a long secret') },
  UserService_SetPassword: { name: 'api2', password: btoa('another secret') },
  UserService_RemoveUser: { name: 'api2' },
  AclService_CheckAcl: { clientId: 'api-2', topic: 'api/a', action: 'PUBLISH' },
  MaintenanceService_SetLogLevel: { level: { logger: 'io.carillon.ban', level: 'info' } },
  ImportService_ImportState: {
    sessions: [{ clientId: 'api-7', subscriptions: [{ filter: 'api/#', qos: 1 }] }],
    retained: [{ topic: 'api/c', payload: btoa('x') }],
    dryRun: true,
  },
  SinkService_TestSink: { name: 'alarms', topic: 'alarms/api' },
  SinkService_PauseSink: { name: 'alarms' },
  SinkService_ResumeSink: { name: 'alarms' },
  SinkService_ListDeadLetters: { name: 'alarms' },
  SinkService_ReplayDeadLetters: { name: 'alarms' },
  SinkService_PurgeDeadLetters: { name: 'alarms' },
  get_dead_letters_name: { name: 'alarms' },
  delete_dead_letters_name: { name: 'alarms' },
  SinkService_SkipSinkMessages: { name: 'alarms', queue: '$sink/alarms/0' },
};

/** @returns the operations that were refused, each with a Problem */
export async function checkDocument(plant) {
  for (const id of ['api-1', 'api-2', 'api-3']) {
    const client = await plant.connect(id, { durable: true, will: { topic: 'api/will', payload: 'x' } });
    await client.subscribeAsync('api/#', { qos: 1 });
    if (id === 'api-2') await client.endAsync();
  }
  await plant.call('BanService/AddBan', { ban: { kind: 'CLIENT', value: 'api-9' } });
  await plant.call('UserService/AddUser', { name: 'api', password: btoa('a long secret') });

  const { paths, components } = await (await plant.fetch('/api/v1/openapi.json')).json();
  // A field that the document lacks is a fault, too.
  for (const schema of Object.values(components.schemas)) schema.additionalProperties = false;
  const ajv = new Ajv({ strict: false, validateFormats: false }).addSchema({ components }, 'api');
  const check = (what, { $ref }, value) =>
    assert.ok(ajv.validate(`api${$ref}`, value), `${what}: ${ajv.errorsText()} in ${JSON.stringify(value)}`);

  const refused = [];
  for (const [path, verbs] of Object.entries(paths)) {
    for (const [verb, operation] of Object.entries(verbs)) {
      const id = operation.operationId;
      assert.match(operation.description, /Role: /, id);
      const response = await send(plant, path, verb, operation, check);
      const type = response.headers.get('content-type');
      const { content } = operation.responses[response.status] ?? operation.responses.default;
      assert.ok(content[type], `${id} answers ${type}`);
      const answer = type === 'text/event-stream' ? await firstEvent(response) : await response.json();
      check(id, content[type].schema, answer);
      if (!response.ok) refused.push(`${id} ${response.status}`);
    }
  }
  return refused;
}

function send(plant, path, verb, { operationId, parameters, requestBody }, check) {
  const request = REQUESTS[operationId] ?? {};
  const method = verb.toUpperCase();
  if (requestBody?.content['application/json']) {
    check(operationId, requestBody.content['application/json'].schema, request);
    return plant.fetch(path, { method, body: JSON.stringify(request) });
  }
  const query = parameters.filter((each) => each.in === 'query' && each.name in request);
  const url = path.replace(/\{(\w+)\}/, (_, name) => encodeURIComponent(request[name]));
  return plant.fetch(`${url}?${new URLSearchParams(query.map(({ name }) => [name, request[name]]))}`, {
    method,
    body: requestBody && 'payload',
  });
}

async function firstEvent(response) {
  let text = '';
  for await (const part of response.body.pipeThrough(new TextDecoderStream())) {
    text += part;
    if (text.includes('\n\n')) break;
  }
  return JSON.parse(/^data: (.*)/.exec(text)[1]);
}
