/**
 * Chooses the engine of a run. The compiled tier gets it only if every setting is in the lists here, or in those of the
 * lowering of its model. Give each new one values in `test/compiled/systems.ts`.
 */

import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import { isZero } from '../../../language/distributions/index.js';
import { groupsOf } from '../../../language/selectors/selector.js';
import type { Policy } from '../../../model/index.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { sizesIn } from '../../../scenario/sizes.js';
import type { Models } from '../../../scenario/source.js';
import { withProgram } from '../../../sim/calls/programs.js';
import { type Accepted, isEmpty, type Lowering, refusedIn } from '../../../sim/compiled/lowering.js';
import { refusedStep } from '../../../sim/compiled/program.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { BACKLOG, REQUEST_RATE } from '../../../sim/world/part-measures.js';
import { needsOf } from './needs.js';

/** Other options watch or steer single events and messages. */
const OPTIONS: Accepted = {
  any: [
    'seed',
    'histories',
    'isShown',
    'isNew',
    'hasOneWindow',
    'watchesDisturbances',
    'trace',
    'spans',
    'preparation',
  ],
  only: { engine: 'auto', queue: 'fast', shuffleTies: false, freeze: false },
};

const SCENARIO: Accepted = {
  any: [
    ...['name', 'question', 'families', 'unknown', 'guesses', 'unstated', 'report', 'seed', 'runs'],
    ...[
      'duration',
      'warmUp',
      'warmUpBy',
      'timing',
      'stopsIfHopeless',
      'maxEvents',
      'operations',
      'keyClasses',
    ],
    // These have lists of their own.
    ...['nodes', 'network', 'clients', 'faults', 'expect', 'observe'],
  ],
  only: { plugins: (all) => isEmpty([all]) },
};

const NETWORK: Accepted = {
  any: ['latency', 'checksum'],
  only: {
    loss: 0,
    duplicate: 0,
    corrupt: 0,
    order: 'any',
    bandwidth: Infinity,
    links: (all) => isEmpty([all]),
  },
};

const GROUP: Accepted = {
  any: ['name', 'model', 'count', 'params', 'calls', 'never'],
  only: {
    clock: (clock) => refusedIn(clock, { any: [], only: { offset: isZero, drift: isZero } }) === undefined,
    disk: (disk) => refusedIn(disk, { any: ['sync', 'onCrash'], only: {} }) === undefined,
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
  ],
  only: { cancel: 'never', prefer: ({ kind }) => kind === 'none' },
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
  partition: ['shape'],
};

/** The expectations that are queries of the record. */
const QUERIES = ['bound', 'measured', 'series', 'recovers'];
const SAMPLED_MEASURES = [BACKLOG, REQUEST_RATE];

export const loweringOf = ({ families }: Scenario, model: unknown): Lowering | undefined =>
  families.flatMap(({ lowerings }) => lowerings).find((each) => each.model === model);

/** `options` are those of `simulate`. */
export function engineOf(
  scenario: Scenario,
  models: Models,
  options: { readonly engine?: unknown; readonly unsupported?: string },
): RunRecord['engine'] {
  if (options.engine === 'general') return { name: 'general', reason: 'it was asked for' };
  const option = refusedIn(options, OPTIONS);
  const refused = options.unsupported ?? refusalOf(scenario, models) ?? (option && `the option ${option}`);
  return refused === undefined
    ? { name: 'compiled', reason: 'all settings can be compiled' }
    : { name: 'general', reason: `the compiled tier does not support ${refused}` };
}

const refusalOf = cached((scenario: Scenario, models: Models): string | undefined => {
  for (const refused of refusals(scenario, models)) if (refused) return refused;
  return undefined;
});

/** Names each part of a scenario that cannot be lowered. */
function* refusals(scenario: Scenario, models: Models): Iterable<string | false | undefined> {
  const under = (path: string, settings: object, accepted: Accepted) => {
    const name = refusedIn(settings, accepted);
    return name && path + name;
  };
  const lowerings = new Map(
    scenario.nodes.map(({ name, model }) => [name, loweringOf(scenario, models.get(model))]),
  );
  for (const { name, model } of scenario.nodes) yield !lowerings.get(name) && `the model ${model}`;
  yield under('', scenario, SCENARIO);
  yield under('network.', scenario.network, NETWORK);
  for (const group of scenario.nodes) {
    const path = `nodes.${group.name}.`;
    yield under(path, group, GROUP);
    yield under(`${path}params.`, group.params, lowerings.get(group.name)!.params(group.count));
    const step = refusedStep(stepsOf(group));
    yield step && `the step ${step} of ${group.name}`;
    for (const [callee, policy] of Object.entries<Partial<Policy>>(group.calls))
      yield under(`${path}calls.${callee}.`, withProgram(policy), POLICY);
  }
  for (const group of scenario.clients) yield under(`clients.${group.name}.`, group, CLIENTS);
  for (const { action } of scenario.faults) {
    const { kind } = action;
    yield !(kind in FAULTS) && `the fault ${kind}`;
    yield under(`the fault ${kind} with `, action, { any: FAULTS[kind]!, only: { kind } });
    for (const groups of selectorsOf(action).map(groupsOf))
      for (const name of groups.size > 0 ? groups : lowerings.keys())
        yield lowerings.get(name)?.acceptsFaults === false && `a fault of ${name}`;
  }
  for (const each of [...scenario.expect, ...scenario.observe])
    yield !QUERIES.includes(('inner' in each ? each.inner : each).kind) && each.text;
  const { measures, recordings } = needsOf(scenario);
  for (const [name, keys] of measures) {
    const known = SAMPLED_MEASURES.concat(lowerings.get(name)?.measures ?? []);
    for (const key of keys) yield !known.includes(key) && `the measure ${name}.${key}`;
  }
  yield sizesIn(scenario, models) && 'the sizes of messages';
  yield recordings && 'a chart that observes messages';
}
