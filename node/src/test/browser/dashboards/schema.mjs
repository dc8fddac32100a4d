// Checks dashboards against Grafana's schema, which is published as TypeScript types: node schema.mjs FILE...
// Each part becomes a literal of its type, so that the compiler also refuses names that Grafana does not know.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const PANELS = { stat: 'Stat', timeseries: 'TimeSeries', heatmap: 'Heatmap', table: 'Table' };
const TARGET = fileURLToPath(new URL('../target', import.meta.url));
const TSC = fileURLToPath(new URL('../node_modules/.bin/tsc', import.meta.url));

const HEAD = [
  "import type * as grafana from '@grafana/schema';",
  ...Object.entries(PANELS).map(
    ([type, name]) =>
      `import type * as ${type} from '@grafana/schema/dist/esm/raw/composable/${type}/panelcfg/x/${name}PanelCfg_types.gen';`,
  ),
  // JSON has the text of an enum's member.
  `type Json<T> = T extends string ? \`\${T}\` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;`,
];

/** The parts of a dashboard that have a type: [where, type, value]. Grafana fills in options that are left out. */
function* parts(name, { panels, ...dashboard }) {
  yield [name, 'grafana.Dashboard', dashboard];
  for (const panel of panels) {
    const where = `${name}, "${panel.title}"`;
    if (panel.type === 'row') {
      yield [where, 'grafana.RowPanel', panel];
      continue;
    }
    yield [where, 'grafana.Panel', panel];
    yield [where, `Partial<${panel.type}.Options>`, panel.options];
    const custom = panel.fieldConfig.defaults.custom;
    if (custom) yield [where, `Partial<${panel.type}.FieldConfig>`, custom];
  }
}

const all = process.argv.slice(2).flatMap((file) => [...parts(basename(file), JSON.parse(readFileSync(file, 'utf8')))]);
const lines = all.map(([, type, value], i) => `export const part${i}: Json<${type}> = ${JSON.stringify(value)};`);

mkdirSync(TARGET, { recursive: true });
const folder = mkdtempSync(join(TARGET, 'dashboards-'));
const compilerOptions = { noEmit: true, strict: true, skipLibCheck: true, module: 'preserve', types: [] };
writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
writeFileSync(join(folder, 'parts.ts'), [...HEAD, ...lines].join('\n'));
const tsc = spawnSync(TSC, ['--pretty', 'false'], { cwd: folder, encoding: 'utf8' });
rmSync(folder, { recursive: true });
if (tsc.error) throw new Error('TypeScript is not there: run npm ci in src/test/browser', { cause: tsc.error });

const place = (text, line) => all[line - 1 - HEAD.length]?.[0] ?? text;
console.log(tsc.stdout.replace(/^parts\.ts\((\d+),\d+\)/gm, place) + tsc.stderr || `${all.length} parts fit`);
process.exitCode = tsc.status ?? 1;
