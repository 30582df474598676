/**
 * Hunts the published errors of Paxos and Viewstamped Replication with default settings, and shrinks each failure.
 *
 *     npm run campaign -- errata            hunts each error from several starting seeds (about half an hour)
 *     npm run campaign -- errata recovery   selects the errors whose names contain this word
 *
 * Exits with 1 if an error is found too rarely, or if a counterexample keeps too many operations.
 */
import { runCase } from '../../dist/src/experiment/hunt/case.js';
import { createCases, generateScenario } from '../../dist/src/experiment/hunt/generate.js';
import { minimise } from '../../dist/src/experiment/hunt/minimal.js';
import { openScenario } from '../../dist/src/host/files/scenario-file.js';
import { partOf } from '../support/part.mjs';

const ERRATA = [
  { protocol: 'paxos', flaw: 'accept-without-promise', budget_s: 60, starts: 10, needed: 9 },
  { protocol: 'vr', flaw: 'state-transfer', budget_s: 60, starts: 10, needed: 9 },
  { protocol: 'vr', flaw: 'diskless-recovery', budget_s: 600, starts: 5, needed: 3 },
];
/** An error counts as found only through one of these failures. */
const EVIDENCE = ['invariant(db): agreement', 'linearizable(app)'];
const OPERATIONS_MAX = 10;
/** The distance between starting seeds. */
const STRIDE = 1_000_000;

const cpu_s = () => Object.values(process.cpuUsage()).reduce((sum, us) => sum + us) / 1e6;

const [word = ''] = process.argv.slice(2);
const selected = ERRATA.filter(({ flaw }) => flaw.includes(word));
if (selected.length === 0) {
  console.error(`No name contains "${word}". The errors are: ${ERRATA.map(({ flaw }) => flaw).join(', ')}.`);
  process.exit(2);
}

for (const { protocol, flaw, budget_s, starts, needed } of partOf(selected)) {
  const file = new URL(`../../scenarios/consensus/${protocol}-hunt.yaml`, import.meta.url).pathname;
  const { scenario, hunting, models } = await openScenario(file).load([
    { path: 'nodes.db.params.flaw', value: flaw },
  ]);
  const cases = createCases([scenario], hunting, models);
  let found = 0;
  for (let start = 1; start <= starts; start++) {
    const { seed, seeds, took_s, signature } = hunt(cases, models, start * STRIDE + 1, budget_s);
    const searched = `${flaw}: ${seeds} seeds, ${took_s.toFixed(0)} s`;
    if (signature === undefined) {
      console.log(`${searched}, not found`);
      continue;
    }
    if (EVIDENCE.includes(signature)) found++;
    const { operations, faults } = minimise(cases, models, { signature, seeds: [seed] }).minimal.after;
    console.log(
      `${searched}, ${signature} with seed ${seed}; shrunk to ${operations} operations and ${faults} faults`,
    );
    if (operations > OPERATIONS_MAX) process.exitCode = 1;
  }
  console.log(`${flaw}: found from ${found} of ${starts} starting seeds within ${budget_s} s\n`);
  if (found < needed) process.exitCode = 1;
}

function hunt(cases, models, first, budget_s) {
  const began = cpu_s();
  for (let seeds = 1; ; seeds++) {
    const seed = String(first + seeds - 1);
    const [failure] = runCase(generateScenario(cases, models, seed), models).failures;
    const took_s = cpu_s() - began;
    if (took_s > budget_s) return { seeds, took_s };
    if (failure !== undefined) return { seed, seeds, took_s, signature: failure.signature };
  }
}
