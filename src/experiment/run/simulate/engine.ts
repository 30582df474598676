/**
 * Chooses the engine of a run. The compiled tier gets it only if every key declares that it `compiles`, and everything else
 * is in the lists here or in those of the lowering of its model. Give each new setting values in `test/sim/compiled/systems.ts`.
 */

import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import { LINK } from '../../../language/links/link.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import { isBounded, isCorrectness } from '../../../scenario/expectations/bounded.js';
import { keywordAndDataOf } from '../../../scenario/expectations/index.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { sizesIn } from '../../../scenario/sizes.js';
import type { Models } from '../../../scenario/source.js';
import { type Accepted, type Lowering, refusedIn } from '../../../sim/compiled/lowering.js';
import { refusedStep } from '../../../sim/compiled/program.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { BACKLOG, REQUEST_RATE } from '../../../sim/world/part-measures.js';
import { unsupportedIn, unsupportedKeys } from '../unsupported-keys.js';
import { needsOf } from './needs.js';

/** Other options watch or steer single events and messages. */
const OPTIONS: Accepted = {
  any: [
    'seed',
    'addressSeed',
    'histories',
    'isShown',
    'mayGoOn',
    'hasOneWindow',
    'readsOutages',
    'trace',
    'spans',
    'sampled',
    'preparation',
  ],
  only: { engine: 'auto', queue: 'fast', shuffleTies: false, freeze: false },
};

/** The faults, with their fields. */
export const FAULTS: Readonly<Record<string, readonly string[]>> = {
  crash: ['nodes', 'disk', 'downMax'],
  slow: ['nodes', 'by'],
  pause: ['nodes'],
  fail: ['nodes', 'share', 'as', 'retryAfter'],
  outage: ['nodes', 'downMax'],
  degrade: ['nodes', 'to', 'link', 'flapping'],
  partition: ['shape'],
  force: ['nodes', 'episode'],
};

/** The expectations that are queries of the record. */
const QUERIES = ['bound', 'measured', 'series', 'recovers', 'no-collapse', 'stable', 'cost', 'rto', 'rpo'];
const SAMPLED_MEASURES = [BACKLOG, REQUEST_RATE];

/** Whether a property is checked on single operations or messages, which only the general engine records. */
export const checksHistory = ({ expect }: Scenario): boolean =>
  expect.some((each) => isCorrectness(each) && !isBounded(each) && !QUERIES.includes(each.kind));

export const loweringOf = ({ families }: Scenario, model: unknown): Lowering | undefined =>
  families.flatMap(({ lowerings }) => lowerings).find((each) => each.model === model);

/** Whether the network may lose or delay messages, other than by a partition. */
export const isLossy = ({ network, faults }: Scenario): boolean =>
  [network, ...network.links].some(({ loss }) => loss > 0) ||
  faults.some(({ action }) => action.kind === 'degrade');

/** Whether a fault or a loss may affect a group. */
export function isDisturbed(scenario: Scenario, group: string): boolean {
  const ofFaults = scenario.faults.flatMap(({ action }) => selectorsOf(action)).flatMap(leavesOf);
  // A role is read from the state of the model.
  const roles = scenario.network.links
    .flatMap(({ from, to }) => [from, to].flatMap(leavesOf))
    .filter(({ kind }) => kind === 'role');
  return (
    isLossy(scenario) ||
    [...ofFaults, ...roles].some((each) => each.kind === 'all' || groupsOf(each).has(group))
  );
}

const leavesOf = (selector: Selector): Selector[] =>
  'of' in selector
    ? [selector.of, 'but' in selector ? selector.but : []].flat().flatMap(leavesOf)
    : [selector];

/** `options` are those of `simulate`. */
export function engineOf(
  scenario: Scenario,
  models: Models,
  options: { readonly engine?: unknown; readonly unsupported?: string; readonly histories?: string },
): RunRecord['engine'] {
  if (options.engine === 'general') return { name: 'general', reason: 'it was asked for' };
  const followsAll = options.histories === 'all' && needsOf(scenario).recordings !== undefined;
  const [option] = followsAll ? ['histories'] : refusedIn(options, OPTIONS);
  const refused =
    options.unsupported ?? refusalsOf(scenario, models)[0] ?? (option && `the option ${option}`);
  return refused === undefined
    ? { name: 'compiled', reason: 'all settings can be compiled' }
    : { name: 'general', reason: `the compiled tier does not support ${refused}` };
}

/** Names each part of a scenario that cannot be lowered. */
export const refusalsOf = cached((scenario: Scenario, models: Models): string[] => [
  ...new Set([...refusals(scenario, models)].filter((each) => typeof each === 'string')),
]);

/** The setting that keeps a scenario from being compiled, if there is exactly one. A model is not a setting. */
export function soleRefusalOf(scenario: Scenario, models: Models): string | undefined {
  const [first, second] = refusalsOf(scenario, models);
  const hasLowerings = scenario.nodes.every(({ model }) => loweringOf(scenario, models.get(model)));
  return hasLowerings && second === undefined ? first : undefined;
}

function* refusals(scenario: Scenario, models: Models): Iterable<string | false | undefined> {
  const under = (path: string, settings: object, accepted: Accepted) =>
    refusedIn(settings, accepted).map((name) => path + name);
  const lowerings = new Map(
    scenario.nodes.map(({ name, model }) => [name, loweringOf(scenario, models.get(model))]),
  );
  // The step `publish` and the bound `lag` belong to the queue's family, but serve a log too.
  const used = scenario.families.flatMap((family) => family.lowerings);
  const calls = used.flatMap((each) => each.calls ?? []);
  for (const { name, model } of scenario.nodes) yield !lowerings.get(name) && `the model ${model}`;
  yield* unsupportedKeys('compiles', scenario, function* (group) {
    const accepted = lowerings.get(group.name)?.params(group.count);
    if (accepted) yield* under(`nodes.${group.name}.params.`, group.params, accepted);
    const step = refusedStep(stepsOf(group), calls);
    if (step) yield `the step ${step} of ${group.name}`;
  });
  for (const { action } of scenario.faults) {
    const { kind } = action;
    yield !(kind in FAULTS) && `the fault ${kind}`;
    yield* under(`the fault ${kind} with `, action, {
      any: FAULTS[kind] ?? Object.keys(action),
      only: { kind },
    });
    if (action.kind === 'degrade')
      yield* unsupportedIn('compiles', action.link, LINK).map((key) => `the fault ${kind} with ${key}`);
  }
  for (const each of [...scenario.expect, ...scenario.observe])
    yield !QUERIES.includes(('inner' in each ? each.inner : each).kind) &&
      !used.some(({ acceptsExpectation }) => acceptsExpectation?.(keywordAndDataOf(each)?.[1] ?? {})) &&
      each.text;
  const { measures, recordings } = needsOf(scenario);
  for (const [name, keys] of measures) {
    const known = SAMPLED_MEASURES.concat(lowerings.get(name)?.measures ?? []);
    for (const key of keys) yield !known.includes(key) && `the measure ${name}.${key}`;
  }
  yield sizesIn(scenario, models) && 'the sizes of messages';
  yield recordings &&
    (recordings.channels.length > 0 || recordings.observers.some(({ needsAll }) => needsAll)) &&
    'a chart that observes messages';
}
