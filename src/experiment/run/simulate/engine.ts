/**
 * Chooses the engine of a run. The compiled tier gets it only if every setting is in the lists here, or in those of the
 * lowering of its model. Give each new one values in `test/compiled/systems.ts`.
 */

import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import { isZero } from '../../../language/distributions/index.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import type { Policy } from '../../../model/index.js';
import { keywordAndDataOf } from '../../../scenario/expectations/index.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { sizesIn } from '../../../scenario/sizes.js';
import type { Models } from '../../../scenario/source.js';
import { withProgram } from '../../../sim/calls/programs.js';
import { type Accepted, isEmpty, type Lowering, refusedIn } from '../../../sim/compiled/lowering.js';
import { refusedStep } from '../../../sim/compiled/program.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { BACKLOG, REQUEST_RATE } from '../../../sim/world/part-measures.js';
import { withoutPlan } from '../run-plan.js';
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
    'watchesDisturbances',
    'trace',
    'spans',
    'sampled',
    'preparation',
  ],
  only: { engine: 'auto', queue: 'fast', shuffleTies: false, freeze: false },
};

const SCENARIO: Accepted = {
  any: [
    ...['name', 'question', 'families', 'unknown', 'guesses', 'unstated', 'report', 'seed', 'runs'],
    ...['duration', 'warmUp', 'warmUpBy', 'timing', 'maxEvents', 'operations', 'keyClasses', 'regions'],
    // These have lists of their own.
    ...['nodes', 'network', 'clients', 'faults', 'expect', 'observe'],
  ],
  only: { plugins: (all) => isEmpty([all]) },
};

const LINK: Accepted = {
  any: ['latency', 'loss', 'checksum'],
  only: { duplicate: 0, corrupt: 0, order: 'any', bandwidth: Infinity },
};

const withAny = ({ any, only }: Accepted, ...names: string[]): Accepted => ({
  any: [...any, ...names],
  only,
});

const LIFECYCLE: Accepted = {
  any: [
    'provision',
    'start',
    'ready',
    'warmUp',
    'slowdown',
    'startCpu',
    'warmUpCpu',
    'discovery',
    'preStop',
    'gracePeriod',
  ],
  only: {},
};

const PRICE: Accepted = { any: ['currency', 'node', 'core', 'memory', 'request', 'execution'], only: {} };

const VERSION: Accepted = {
  any: ['errors', 'slowdown', 'after', 'rampUp', 'above', 'crashAfter', 'neverReady'],
  only: { params: (params: object) => Object.keys(params).length === 0 },
};

const GROUP: Accepted = {
  any: ['name', 'model', 'count', 'params', 'calls', 'never', 'placement', 'lifecycle', 'price', 'versions'],
  only: {
    clock: (clock) => refusedIn(clock, { any: [], only: { offset: isZero, drift: isZero } }).length === 0,
    disk: (disk) => refusedIn(disk, { any: ['sync', 'onCrash'], only: {} }).length === 0,
  },
};

const POLICY: Accepted = {
  any: [
    'like',
    'timeout',
    'deadline',
    'passDeadline',
    'attempts',
    'retry',
    'backoff',
    'pushback',
    'budget',
    'pace',
    'hedge',
    'breaker',
    'limit',
    'keyLimit',
    'connection',
    'balance',
    'resolve',
    'eject',
    'reconnect',
    'fallback',
    'idempotencyKeys',
    'prefer',
  ],
  only: { cancel: 'never' },
};

const CLIENTS: Accepted = {
  any: [
    'name',
    'count',
    'target',
    'arrivals',
    'object',
    'from',
    'until',
    'maxInFlight',
    'maxOperations',
    'history',
    'placement',
    ...POLICY.any,
  ],
  only: {
    ...POLICY.only,
    keys: (keys) => !isOwnKeys(keys),
    operations: (all: readonly { f: string }[]) => all.every(({ f }) => f !== 'cas'),
  },
};

/** The faults, with their fields. */
const FAULTS: Readonly<Record<string, readonly string[]>> = {
  crash: ['nodes', 'disk', 'downMax'],
  slow: ['nodes', 'by'],
  pause: ['nodes'],
  fail: ['nodes', 'share', 'as', 'retryAfter'],
  outage: ['nodes', 'downMax'],
  degrade: ['nodes', 'to', 'link', 'flapping'],
  partition: ['shape'],
};

/** The expectations that are queries of the record. */
const QUERIES = ['bound', 'measured', 'series', 'recovers', 'no-collapse', 'stable', 'cost', 'rto', 'rpo'];
const SAMPLED_MEASURES = [BACKLOG, REQUEST_RATE];

/** For the reference. */
export const ACCEPTED = { LINK, LIFECYCLE, PRICE, VERSION, GROUP, POLICY, CLIENTS, FAULTS };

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
  for (const { name, model } of scenario.nodes) yield !lowerings.get(name) && `the model ${model}`;
  yield* under('', withoutPlan(scenario), SCENARIO);
  yield* under('network.', scenario.network, withAny(LINK, 'zoneLatency', 'links'));
  for (const link of scenario.network.links)
    yield* under('network.links.', link, withAny(LINK, 'from', 'to', 'both'));
  for (const group of scenario.nodes) {
    const path = `nodes.${group.name}.`;
    yield* under(path, group, GROUP);
    yield* under(`${path}lifecycle.`, group.lifecycle ?? {}, LIFECYCLE);
    yield* under(`${path}price.`, group.price ?? {}, PRICE);
    for (const { name, params, defects } of group.versions ?? [])
      yield* under(`${path}versions.${name}.`, { params, ...defects }, VERSION);
    const accepted = lowerings.get(group.name)?.params(group.count);
    if (accepted) yield* under(`${path}params.`, group.params, accepted);
    const step = refusedStep(
      stepsOf(group),
      used.flatMap(({ calls = [] }) => calls),
    );
    yield step && `the step ${step} of ${group.name}`;
    for (const [callee, policy] of Object.entries<Partial<Policy>>(group.calls))
      yield* under(`${path}calls.${callee}.`, withProgram(policy), POLICY);
  }
  for (const group of scenario.clients) yield* under(`clients.${group.name}.`, group, CLIENTS);
  for (const { action } of scenario.faults) {
    const { kind } = action;
    yield !(kind in FAULTS) && `the fault ${kind}`;
    yield* under(`the fault ${kind} with `, action, {
      any: FAULTS[kind] ?? Object.keys(action),
      only: { kind },
    });
    if (action.kind === 'degrade') yield* under(`the fault ${kind} with `, action.link, LINK);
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
