/**
 * Prints the Node version and, for a few scenarios, digests of all the outputs of a run.
 *
 *     node test/determinism/golden-digests.mjs | tail -n +2 > test/golden/digests.txt     (updates the golden file)
 *     node test/determinism/golden-digests.mjs programs                                   (only the paths that contain this text)
 *
 * Works on the built package. `node-versions.mjs` compares the output between versions and with
 * `golden/digests.txt`.
 */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { builtinFamilies } from '../../dist/models/index.js';
import { chooseCharts } from '../../dist/reports/charts/index.js';
import { historyJsonl } from '../../dist/src/analysis/history/record-history.js';
import { createExperiment } from '../../dist/src/experiment/experiment.js';
import { seedsOf } from '../../dist/src/experiment/run/simulate.js';
import { runOne } from '../../dist/src/experiment/run-one.js';
import { renderReport } from '../../dist/src/host/builtin.js';
import { loadScenario } from '../../dist/src/host/files/scenario-file.js';

/** The columns are file, number of runs and settings. Short runs suffice, because a digest detects any difference. */
const SCENARIOS = [
  ['scenarios/consensus/raft-leader-partition.yaml', 2, { 'clients.app.arrivals': 'poisson(50/s)' }],
  ['scenarios/consensus/raft-chaos.yaml', 1],
  ['scenarios/examples/frontend.yaml', 1],
  ['test/scenarios/transactions/hunt-serializable-snapshot.yaml', 1],
  ['scenarios/transactions/saga-hunt.yaml', 1],
  ['test/scenarios/examples/distributions.yaml', 1, { duration: '10s' }],
  ['scenarios/messaging/outbox-hunt.yaml', 1],
  ['test/scenarios/messaging/quorum-hunt.yaml', 1],
  ['scenarios/queueing/call-centre.yaml', 2],
  ['scenarios/queueing/tail-at-scale.yaml', 1, { duration: '4s', 'clients.users.until': '2s' }],
  ['test/host/programs/code/unruly.yaml', 2],
];

const sha = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

console.log(process.version);
for (const [file, runs, set = {}] of SCENARIOS.filter(([path]) => path.includes(process.argv[2] ?? ''))) {
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  const parsed = await loadScenario(fileURLToPath(new URL(`../../${file}`, import.meta.url)), settings);
  const { models } = parsed;
  const seeds = seedsOf(parsed.scenario.seed, runs);
  const experiment = createExperiment(parsed.scenario, models, { seeds, version: 'golden', file });
  for (const seed of seeds) experiment.add(runOne(parsed.scenario, models, seed));
  const { result, report, record } = await experiment.concludeWithCause();
  const specs = chooseCharts(report, undefined, builtinFamilies).drawn.map((chart) =>
    JSON.stringify(chart.spec(report)),
  );
  // Pictures are not compared; one report shows that this Node can draw them.
  if (file === SCENARIOS[0][0]) await renderReport(report, { charts: parsed.scenario.report });
  const parts = {
    verdict: result.verdict,
    runs: result.digest,
    history: sha(historyJsonl(record)),
    rows: sha(JSON.stringify(result.rows)),
    charts: sha(specs.join('\n')),
  };
  console.log(file);
  for (const [what, digest] of Object.entries(parts)) console.log(`  ${what.padEnd(8)} ${digest}`);
}
