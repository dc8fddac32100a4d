// Calls a node through the generated client. GeneratedClientIT checks the output.
import { Configuration, MaintenanceServiceApi, PlainRoutesApi } from './client';

declare const process: { argv: string[] };

async function main(basePath: string, accessToken: string) {
  const configuration = new Configuration({ basePath, accessToken });
  const api = new PlainRoutesApi(configuration);

  await api.postPublishTopic({ topic: 'a/ü', qos: 2, retain: true, body: new Blob([new Uint8Array([0, 255, 10])]) });
  const binary = await api.getRetainedTopic({ topic: 'a/ü' });
  console.log(`retained ${binary.topic} ${binary.payload} ${binary.qos}`);

  const messages = [{ topic: 'b', payload: btoa('hi'), retain: true, contentType: 'text/plain' }, { topic: '#' }];
  const batch = await api.postPublish({ publishBatchRequest: { messages } });
  console.log(`batch ${batch.failed} ${batch.results?.map((each) => each.code)}`);
  const text = await api.getRetainedTopic({ topic: 'b' });
  console.log(`retained ${text.topic} ${text.payload} ${text.contentType}`);

  const { yaml } = await new MaintenanceServiceApi(configuration).maintenanceServiceGetConfiguration();
  console.log(`configuration ${yaml?.includes('dataDir')}`);
}

main(process.argv[2], process.argv[3]);
