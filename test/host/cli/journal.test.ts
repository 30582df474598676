import { mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Executor } from '../../../src/experiment/run/runs.js';
import { runJob } from '../../../src/experiment/run-one.js';
import { withJournal } from '../../../src/host/cli/journal.js';
import { loadScenario } from '../../../src/host/files/scenario-file.js';

test('a restarted command sends only the runs that are not in the journal', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-journal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const sent = async (seeds: readonly string[], build = 'a', duration = '3s') => {
    const loaded = await loadScenario('scenarios/services/hedging.yaml', [
      { path: 'duration', value: duration },
    ]);
    const point = { ...loaded, name: 'hedging' };
    const ran: string[] = [];
    const fleet: Executor = {
      atOnce: 1,
      async run({ seed }) {
        ran.push(seed);
        return runJob(point, seed, {});
      },
      async end() {},
    };
    const journal = withJournal(fleet, folder, build);
    for (const seed of seeds)
      expect(await journal.run({ point, seed })).toMatchObject({ kind: 'finished', seed });
    return ran;
  };
  expect(await sent(['1'])).toEqual(['1']);
  expect(await sent(['1', '2'])).toEqual(['2']);
  expect(await sent(['1'], 'b')).toEqual(['1']);
  expect(await sent(['1'], 'a', '4s')).toEqual(['1']);
  for (const name of readdirSync(folder)) truncateSync(join(folder, name), 100);
  expect(await sent(['1'])).toEqual(['1']);
});
