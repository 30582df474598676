/** Runs scripts on the transactional store. */
import { runCase } from '../../../src/experiment/hunt/case.js';
import { parseScenario } from '../../../src/scenario/parse.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models } from '../../support/small-scenario.js';

/** The script starts in line 7, column 7. */
export const parseScripted = (script: string, params = '', count = 1) =>
  parseScenario(
    `duration: 20s
nodes: { db: { model: transactions/store, count: ${count}, params: { ${params} } } }
clients:
  app:
    target: db
    script: |
${script.trim().replace(/^ *(?=.)/gm, '      ')}
expect: [as-scripted(app)]`,
    { file: 'x', models, readFile: () => undefined },
  );

/** Why expectations fail, by their text. Throws if one judges nothing. */
export function failuresOf(scenario: Scenario): Readonly<Record<string, string>> {
  const { failures, claims, unknown } = runCase(scenario, models, {});
  if (unknown !== undefined || claims.some(({ claim, judged }) => judged === 0 && claim !== 'invariant(db)'))
    throw new Error(unknown ?? JSON.stringify(claims));
  return Object.fromEntries(failures.map(({ signature, explanation }) => [signature, explanation]));
}

/** The statements that differ from their comments; empty if none does. */
export function differences(script: string, params: string, count = 1): string {
  const parsed = parseScripted(script, params, count);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return Object.values(failuresOf(parsed.scenario)).join();
}
