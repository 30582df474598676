/** Runs a model and a plugin written in TypeScript with the built command, in the main thread and in worker threads. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

const FILES = {
  'package.json': '{ "type": "commonjs" }',
  'value.ts': 'export enum Value { Fixed = 7 }',
  'reply.ts': "import { Value } from './value';\nexport const reply = (): number => Value.Fixed;",
  'echo.ts': `import { defineModel } from 'foretell/model';
import { reply } from './reply.js';
const name: string = 'echo';
export const echo = defineModel({
  name, about: 'Responds with a constant.', source: 'none', leavesOut: 'everything', params: {},
  init: () => ({}),
  on: { request: (_state: object, request, ctx) => ctx.ok(request, reply()) },
});`,
  'family.mts': `import { defineFamily } from 'foretell/plugin';
export const family = defineFamily({ name: 'typed' as string });`,
  'echo.yaml': `name: echo
duration: 1s
runs: 2
plugins: [./family.mts]
nodes: { server: { model: ./echo.ts } }
clients: { app: { target: server, arrivals: poisson(20/s), operations: { read: 100% } } }`,
};

/** The results with one and with two threads. Throws if the command fails. `node`: path of the executable. */
export function runTypeScriptModel(node) {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-typescript-'));
  try {
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(ROOT, join(cwd, 'node_modules/foretell'), 'junction');
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text);
    const cli = join(ROOT, 'dist/bundle/cli.js');
    const run = ['--throw-deprecation', cli, 'run', 'echo.yaml', '--json', '--no-report', '--jobs'];
    return ['1', '2'].map((jobs) =>
      JSON.parse(execFileSync(node, [...run, jobs], { cwd, encoding: 'utf8' })),
    );
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
