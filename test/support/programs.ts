/** Writes programs and their scenario to a temporary folder, and runs them. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { simulate } from '../../src/experiment/run/simulate.js';
import { loadScenario } from '../../src/host/testing/load.js';
import type { Runnable } from '../../src/host/testing/run.js';
import type { Step } from '../../src/sim/journal/step.js';
import { linkPackages } from './packages.js';

type Files = Readonly<Record<string, string>>;

/** Creates a project in which the repository's packages are installed. It is removed after the tests of the file. */
export function programFolder(initial: Files = {}) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-programs-')));
  afterAll(() => rmSync(folder, { recursive: true }));
  linkPackages(folder);
  const write = (files: Files) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  };
  write({ 'package.json': '{ "type": "module" }', ...initial });
  const load = (scenario: string, files: Files = {}) => {
    write({ ...files, 's.yaml': scenario });
    return loadScenario(join(folder, 's.yaml'));
  };
  return { folder, write, load, run: (scenario: string, files?: Files) => logged(load(scenario, files)) };
}

/** Runs a scenario once. `printed` holds the console output of all programs, and `printedAtMs` its times. */
export function logged({ scenario, models }: Runnable, seed = '1') {
  const printed: string[] = [];
  const printedAtMs: number[] = [];
  const log = ({ text, at }: { readonly text: string; readonly at: number }) => {
    if (!text.startsWith('prints: ')) return;
    printed.push(text.slice('prints: '.length));
    printedAtMs.push(at / 1e6);
  };
  const { record } = simulate(scenario, models, { seed, journal: { from: 0, to: 0, add() {}, log } });
  return { record, printed, printedAtMs, operations: record.clients[0]?.operations ?? [] };
}

/** Runs programs on standard streams once. `printed` holds their standard error. */
export function stepped({ scenario, models }: Runnable, seed = '1') {
  const steps: Step[] = [];
  const journal = { from: 0, to: Infinity, add: (step: Step) => steps.push(step), log() {} };
  const { record } = simulate(scenario, models, { seed, journal });
  const printed = steps.flatMap(({ notes }) =>
    notes.flatMap((note) => /^prints: (.*)/.exec(note)?.[1] ?? []),
  );
  return { record, steps, printed, failure: record.violations[0]?.explanation ?? record.stopped };
}
