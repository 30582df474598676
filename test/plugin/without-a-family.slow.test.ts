/**
 * Without `models/messaging` and its entry in the list of families, the rest builds and runs. `models/databases` and
 * `models/streaming` are removed too, because they use the public API of that family.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { effort } from '../support/effort.js';
import { QUIET } from '../support/outside.js';
import { isNotInstalled } from '../support/packages.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const folder = mkdtempSync(join(tmpdir(), 'foretell-without-'));
afterAll(() => rmSync(folder, { recursive: true }));

function run(line: string) {
  const { status, stdout, stderr } = spawnSync(line, {
    cwd: folder,
    shell: true,
    encoding: 'utf8',
    env: QUIET,
  });
  return { status, output: stdout + stderr };
}
const foretell = (args: string) => run(`node dist/bundle/cli.js ${args} --jobs 1`);

beforeAll(() => {
  for (const part of ['src', 'models', 'reports', 'bench', 'scenarios', 'package.json', 'tsconfig.json'])
    cpSync(join(ROOT, part), join(folder, part), { recursive: true, filter: isNotInstalled });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  for (const family of ['messaging', 'databases', 'streaming'])
    rmSync(join(folder, 'models', family), { recursive: true });
  const list = join(folder, 'models/index.ts');
  writeFileSync(list, readFileSync(list, 'utf8').replace(/^.*\b(messaging|databases|streaming)\b.*\n/gm, ''));
  expect(run('npm run -s bundle')).toEqual({ status: 0, output: '' });
});

test('the page can be written without the output of the compiler, as after npm start', () => {
  expect(existsSync(join(folder, 'dist/src'))).toBe(false);
  expect(existsSync(join(folder, 'dist/page.html'))).toBe(false);
  expect(run('node dist/bundle/cli.js open scenarios/services/orders.yaml --out page.html').status).toBe(0);
});

test('the bundle and the page are kept until a source changes', () => {
  const page = join(folder, 'dist/page.html');
  writeFileSync(page, '');
  run('npm run -s bundle');
  expect(existsSync(page)).toBe(true);
  const program = join(folder, 'src/host/cli/program.ts');
  writeFileSync(program, readFileSync(program, 'utf8').replace('for bank:', 'for-a-changed-bank:'));
  run('npm run -s bundle');
  expect(existsSync(page)).toBe(false);
  expect(foretell('check --help').output).toContain('for-a-changed-bank:');
});

test('an example whose packages are missing names the command that installs them', () => {
  expect(foretell('hunt scenarios/programs/express.yaml')).toEqual({
    status: 64,
    output: expect.stringContaining('npm install --prefix scenarios/programs'),
  });
});

test('scenarios of other families run with their reports, and can be hunted', () => {
  expect(foretell('run scenarios/services/orders.yaml --runs 1').output).toMatch(/^PASS/);
  expect(foretell('hunt scenarios/transactions/saga-hunt.yaml --seed 1 --runs 20').output).toMatch(/^PASS/);
});

test('its models, steps, expectations and charts are unknown', () => {
  writeFileSync(
    join(folder, 'gone.yaml'),
    `nodes:
  queue: { model: messaging/queue }
  api: { model: service, params: { operations: [publish queue] } }
expect: [at-least-once(api)]
report: [deliveries]
`,
  );
  const { status, output } = foretell('run gone.yaml');
  expect(status).toBe(64);
  for (const path of ['nodes.queue.model', 'nodes.api.params.operations', 'expect[0]', 'report[0]'])
    expect(output).toContain(path);
});

// In the test suite, the bundle and `import-rules.test.ts` show that no module imports the missing families.
test.runIf(effort(false, true))('the remaining code compiles', () => {
  expect(run('npm run -s tsc && node src/host/build/declarations.js')).toEqual({ status: 0, output: '' });
});
