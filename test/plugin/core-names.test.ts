/** The code of the core names no model, step, fault, expectation or chart of a family. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtinFamilies } from '../../models/index.js';
import { filesIn, ROOT } from '../support/repository.js';

const NAMES = builtinFamilies.flatMap(({ models, keywords: words, charts, sweepCharts }) =>
  [...models.filter(({ name }) => name.includes('/')), ...words, ...charts, ...sweepCharts].map(
    ({ name }) => name,
  ),
);

/** Files that use such a name for something else. */
const OTHER_MEANINGS: Readonly<Record<string, string>> = {
  'src/import/manifests.ts': 'the text of the scenario that the import writes',
  'src/import/placeholder.ts': 'the text of the scenario that the import writes',
  'src/import/policies.ts': 'the text of the scenario that the import writes',
  'src/scenario/defaults/former.ts': 'the record of the defaults of past releases',
  'src/model/policy.ts': 'the balancing algorithm in-order',
  'src/sim/calls/balance.ts': 'the balancing algorithm in-order',
  'src/sim/compiled/route.ts': 'the balancing algorithm in-order',
  'src/experiment/predict/estimate/spread.ts': 'the balancing algorithm in-order',
  'src/sim/calls/policy.ts': 'the balancing algorithm in-order',
  'src/experiment/explain/interventions/remedies.ts': 'the moves of a search',
  'src/scenario/read/unsent.ts': 'the operation publish',
  'src/sim/steps/push.ts': 'the operation publish',
  'src/sim/world/wire/sizes.ts': 'the operation publish',
  'src/sim/compiled/program.ts': 'the step respond',
  'src/sim/steps/respond.ts': 'the step respond',
  'src/import/traces/spans.ts': 'the messaging operation publish of OpenTelemetry',
  'src/import/traces/write-messaging.ts': 'the text of the scenario that the import writes',
  'src/analysis/stats/theory/quorums.ts': 'the formula t-visibility',
  'src/host/cli/theory/quorums.ts': 'the formula t-visibility',
  'src/analysis/history/counting-names.ts': 'checkers for recorded histories',
  'src/analysis/check/counting.ts': 'checkers for recorded histories',
  'src/analysis/check/counting/delivery.ts': 'checkers for recorded histories',
  'src/analysis/check/delivery.ts': 'checkers for recorded histories',
  'src/host/cli/check/checks.ts': 'checkers for recorded histories',
  'src/host/cli/check/counting.ts': 'checkers for recorded histories',
  'src/host/cli/check/expectations.ts': 'checkers for recorded histories',
};

/** Terms of the core that a family also uses as a name: any resource can have a backlog, any cache has a hit ratio, and reports have pages. */
const GENERAL = ['backlog', 'hit-ratio', 'pages'];

const namesIn = (code: string) =>
  NAMES.filter((name) => !GENERAL.includes(name) && code.includes(`'${name}'`));

test('no string in src or reports is the name of a part of a family', () => {
  const files = ['src', 'reports'].flatMap((folder) => filesIn(folder));
  const found = files
    .filter((path) => path.endsWith('.ts') && !(path in OTHER_MEANINGS))
    .flatMap((path) => namesIn(readFileSync(`${ROOT}/${path}`, 'utf8')).map((name) => `${path}: ${name}`));
  expect(found).toEqual([]);
  expect(namesIn("if (kind === 'every-saga-ends' || model === 'messaging/queue')")).toHaveLength(2);
});
