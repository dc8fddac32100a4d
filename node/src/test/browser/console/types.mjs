// Writes the types of the API, from the OpenAPI document of the build, for the console's type check.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

const DOCUMENT = new URL('../../../../../api-grpc/target/classes/console/api/v1/openapi.json', import.meta.url);
const { paths, components } = JSON.parse(readFileSync(DOCUMENT, 'utf8'));

const typeName = (schema) => schema.split('/').at(-1).replaceAll('.', '_');

function type(schema) {
  if (schema.$ref) return typeName(schema.$ref);
  if (schema.enum) return schema.enum.map((each) => `'${each}'`).join(' | ');
  if (schema.items) return `(${type(schema.items)})[]`;
  if (schema.additionalProperties === true) return 'object';
  if (schema.additionalProperties) return `Record<string, ${type(schema.additionalProperties)}>`;
  if (!schema.properties) return schema.type === 'integer' ? 'number' : schema.type;
  // Answers have all fields but messages, times and durations.
  const absent = (field) => (field.$ref || field.pattern || field.format === 'date-time' ? '?' : '');
  const fields = Object.entries(schema.properties).map(([name, field]) => `${name}${absent(field)}: ${type(field)}`);
  return `{ ${fields.join('; ')} }`;
}

const body = ({ content }) => type(Object.values(content)[0].schema);
const calls = Object.entries(paths)
  .filter(([path]) => path.includes('Service/'))
  .map(
    ([path, { post }]) =>
      `'${path.slice('/api/v1/'.length)}': { request: ${body(post.requestBody)}, answer: ${body(post.responses[200])} }`,
  );
const lines = [
  ...Object.entries(components.schemas).map(([name, schema]) => `export type ${typeName(name)} = ${type(schema)};`),
  `export type Calls = {\n${calls.join(';\n')}\n};`,
  'export type Given<T> = T extends object ? { [K in keyof T]?: Given<T[K]> } : T;',
];
mkdirSync(new URL('../target', import.meta.url), { recursive: true });
writeFileSync(new URL('../target/carillon.d.ts', import.meta.url), lines.join('\n'));
