/** What the user states with `--set` must have an effect, and a search skips the values that are invalid. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { planSweep } from '../../src/experiment/search/sweep/plan.js';
import { parseScenario } from '../../src/host/builtin.js';
import { settingsOf, sweptOf } from '../../src/host/cli/settings.js';
import { variedOf } from '../../src/host/cli/sizing.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { UsageError } from '../../src/kernel/thrown.js';
import type { Override } from '../../src/scenario/settings.js';
import { models } from '../support/small-scenario.js';

const THREADS = 'nodes.api.params.threads';
const DISCIPLINE = 'nodes.api.params.discipline';
const ATTEMPTS = 'clients.users.attempts';
const BACKOFF = 'clients.users.backoff';

const textOf = (params = '', rest = '') => `nodes:
  api: { model: service, params: { ${params} } }
  log: { model: streaming/log, count: 5, params: { replicas: 3 } }
clients: { users: { target: api, arrivals: constant(10/s) } }
${rest}`;

/** The paths of the errors and of the warnings. */
function outcomeOf(text: string, stated: readonly string[], searched: readonly Override[] = []) {
  const settings = [...settingsOf(stated), ...searched];
  const read = parseScenario(text, { file: 'a.yaml', models, settings });
  if (!read.ok) return { refused: read.problems.map(({ path }) => path) };
  return { warned: read.ignored.flatMap(({ path, warning }) => (warning === undefined ? [] : path)) };
}

const folder = mkdtempSync(join(tmpdir(), 'foretell-'));
afterAll(() => rmSync(folder, { recursive: true }));

function sourceOf(text: string) {
  writeFileSync(join(folder, 'a.yaml'), text);
  return openScenario(join(folder, 'a.yaml'));
}

test.each([
  [DISCIPLINE, 'lifo', THREADS, '2', 'unlimited'],
  [BACKOFF, 'constant(1s)', ATTEMPTS, '3', '1'],
])('--set %s=%s is refused unless %s gives it an effect', (path, value, cause, good, bad) => {
  const stated = `${path}=${value}`;
  expect(outcomeOf(textOf(), [stated, `${cause}=${good}`])).toEqual({ warned: [] });
  expect(outcomeOf(textOf(), [stated, `${cause}=${bad}`])).toEqual({ refused: [path] });
  expect(outcomeOf(textOf('', `sweep: { ${cause}: [${good}, ${bad}] }`), [stated])).toEqual({
    refused: [path],
  });
  expect(outcomeOf(textOf(), [stated], [{ path: cause, value: bad }])).toEqual({ warned: [] });
});

test('a setting of the file that loses its effect gives a warning with --set, but not in a search', () => {
  const text = textOf('threads: 2, discipline: lifo');
  expect(outcomeOf(text, [`${THREADS}=unlimited`])).toEqual({ warned: [DISCIPLINE] });
  expect(outcomeOf(text, [], [{ path: THREADS, value: 'unlimited' }])).toEqual({ warned: [] });
});

test('a --set that a later one replaces gives a warning', () => {
  expect(outcomeOf(textOf(), [`${THREADS}=2`, `${THREADS}=3`])).toEqual({ warned: [THREADS] });
  expect(outcomeOf(textOf(), [`${THREADS}=2`, 'nodes.api.params={ cores: 1 }'])).toEqual({
    warned: [THREADS],
  });
  expect(outcomeOf(textOf(), ['nodes.api.params={ cores: 1 }', `${THREADS}=2`])).toEqual({ warned: [] });
});

test('a --set below sweep is refused', () => {
  expect(() => settingsOf(['sweep.duration=[1s, 2s]'])).toThrow(UsageError);
});

test('a swept path needs an effect at some point', async () => {
  const plan = (threads: string) =>
    planSweep(sourceOf(textOf()), sweptOf([`${DISCIPLINE}=lifo,priority`, `${THREADS}=${threads}`]), {});
  expect((await plan('2,unlimited')).size).toBe(4);
  await expect(plan('unlimited')).rejects.toThrow(UsageError);
});

test.each(['nodes.log.count', 'nodes.log.count=1..9'])(
  'a search over %s skips the sizes that are too small for the replicas, and says so',
  async (vary) => {
    const source = sourceOf(textOf());
    await source.load();
    expect(variedOf(source, vary, [])).toMatchObject({
      range: { from: 3 },
      notes: [expect.stringContaining('nodes.log.params.replicas')],
    });
  },
);
