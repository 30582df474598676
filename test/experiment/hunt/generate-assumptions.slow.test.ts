/** Generated scenarios respect the assumptions of models. This is checked on plans, and on runs where necessary. */
import { describe, expect, test } from 'vitest';
import type { FaultRecord } from '../../../src/analysis/run-record.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { quantile } from '../../../src/language/distributions/index.js';
import type { Selector } from '../../../src/language/selectors/selector.js';
import type { AnyModel } from '../../../src/model/index.js';
import type { FaultKind } from '../../../src/model/model.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import type { Fault, FaultAction } from '../../../src/sim/faults/index.js';
import { faultText } from '../../../src/sim/faults/index.js';
import { clientGroup, MS, nodeGroup, S } from '../../support/scenario.js';
import {
  casesOf,
  faultsOf,
  file,
  frail,
  generated,
  models,
  modelThat,
  punctual,
  silent,
  sturdy,
  TWICE,
  without,
} from './generate-support.js';

/** The kinds of fault that can have a duration. */
const ENDING: readonly string[] = ['crash', 'partition', 'hold', 'pause', 'slow', 'delay', 'degrade', 'disk'];
const MANY = { faults: { min: 2, max: 9 } };
const db: Selector = { kind: 'group', group: 'db' };
const fault = (at: number, duration: number | undefined, action: FaultAction): Fault => {
  const data = { at, duration, action };
  return { text: faultText(data), ...data };
};

/** The faults in the scenario that the model does not tolerate. */
function untolerated({ faults, network }: Scenario, never: readonly FaultKind[]): readonly FaultKind[] {
  const happens: readonly FaultKind[] = [
    ...faults.flatMap((each) => faultsOf(each, network)),
    ...(network.loss > 0 ? ['message-lost' as const] : []),
    ...(network.duplicate > TWICE ? ['message-duplicated' as const] : []),
    ...(network.order === 'any' ? ['message-reordered' as const] : []),
  ];
  return never.filter((faultKind) => happens.includes(faultKind));
}

describe.each(without)('a model that does not tolerate %s', (faultKind, model) => {
  test('never gets that fault, while other models do', () => {
    const own = generated(casesOf(file(model), MANY), 150);
    const others = generated(casesOf(file(sturdy), MANY), 150);
    expect(own.flatMap((each) => untolerated(each, [faultKind]))).toEqual([]);
    expect(others.flatMap((each) => untolerated(each, [faultKind]))).not.toEqual([]); // control: violations are detected
  });

  test('does not get that fault from network faults that target another group', () => {
    const groups = [sturdy, model].map(({ name }, i) =>
      nodeGroup({ name: i === 0 ? 'db' : 'log', model: name, count: 3 }),
    );
    const own = generated(casesOf(file(sturdy, { nodes: groups }), { ...MANY, targets: ['db'] }), 100);
    if (faultKind.startsWith('message'))
      expect(own.flatMap((each) => untolerated(each, [faultKind]))).toEqual([]);
  });
});

test('a model that tolerates nothing still gets faults that break no assumption', () => {
  const kinds = generated(casesOf(file(frail), MANY), 200).flatMap(({ faults }) =>
    faults.map(({ action }) => action.kind),
  );
  expect([...new Set(kinds)].toSorted()).toEqual(['disk', 'hold']);
});

test('messages are duplicated only if the file allows it', () => {
  const { network } = file(sturdy);
  const once = file(sturdy, { network: { ...network, duplicate: 0 } });
  expect(
    generated(casesOf(once, MANY), 150).flatMap((each) => untolerated(each, ['message-duplicated'])),
  ).toEqual([]);
});

test('clients retry only if they do in the file', () => {
  const base = file(sturdy);
  const withoutRetries = { ...base, clients: [{ ...base.clients[0]!, attempts: 1 }] };
  const attemptsOf = (of: Scenario) =>
    new Set(generated(casesOf(of), 30).map(({ clients }) => clients[0]!.attempts));
  expect([...attemptsOf(withoutRetries)]).toEqual([1]);
  expect([...attemptsOf(base)]).toEqual([Infinity]);
});

test('a model that declares no assumptions gets neither corrupt messages nor lost records', () => {
  const plans = generated(casesOf(file(silent), MANY), 200);
  expect(plans.flatMap((each) => untolerated(each, ['message-altered', 'record-lost']))).toEqual([]);
});

// ---- clocks

/** Runs the scenario and returns the largest drift of any clock, including the base drift of its group. */
function worstDrift(scenario: Scenario): number {
  const { record } = simulate(scenario, models, { seed: scenario.seed });
  const drifts = record.faults.flatMap((each, i) => {
    const { action } = scenario.faults[i]!;
    return action.kind === 'clock' && each.affected > 0 ? [{ ...each, drift: Math.abs(action.drift) }] : [];
  });
  const own = scenario.nodes[0]!.clock.drift;
  const base = own.kind === 'uniform' ? own.high : 0;
  const sums = drifts.flatMap(({ from, nodes }) =>
    nodes.map((node) =>
      drifts
        .filter((each) => each.nodes.includes(node) && each.from <= from && from < each.to)
        .reduce((sum, { drift }) => sum + drift, base),
    ),
  );
  return Math.max(0, ...sums);
}

const drifting = {
  drift: { kind: 'uniform', low: 0, high: 4e-4 },
  offset: { kind: 'constant', value: 0 },
} as const;
const clocks = { kinds: ['clock', 'crash', 'pause'] as const, faults: { min: 6, max: 9 } };
const ofDrift = (drift: number): FaultAction => ({ kind: 'clock', nodes: db, jump: 0, drift });

describe('clocks', () => {
  const nodes = [nodeGroup({ name: 'db', model: punctual.name, count: 5, clock: drifting })];
  const limit = 1e-3 + 1e-12;

  test('the total drift approaches the limit that leases allow, but stays within it', () => {
    const worst = generated(casesOf(file(punctual, { nodes }), clocks), 120).map(worstDrift);
    expect(Math.max(...worst)).toBeLessThanOrEqual(limit);
    expect(Math.max(...worst)).toBeGreaterThan(0.99 * limit);
  });

  test('the limit also covers the clock faults in the scenario file', () => {
    const faults = [fault(0, undefined, ofDrift(-3e-4))];
    const worst = generated(casesOf(file(punctual, { nodes, faults }), clocks), 60).map(worstDrift);
    expect(Math.max(...worst)).toBeLessThanOrEqual(limit);
    expect(Math.max(...worst)).toBeGreaterThan(0.99 * limit);
  });

  test('two nodes drift apart, each up to its limit', () => {
    const plans = generated(casesOf(file(punctual), { ...clocks, kinds: ['clock'] }), 100);
    const signs = plans.map(
      ({ faults }) => new Set(faults.map(({ action }) => action.kind === 'clock' && Math.sign(action.drift))),
    );
    expect(signs.some((each) => each.has(1) && each.has(-1))).toBe(true);
  });

  test('clocks drift by more than 10 % if the model sets no limit', () => {
    const worst = generated(casesOf(file(sturdy), clocks), 20).map(worstDrift);
    expect(Math.max(...worst)).toBeGreaterThan(0.1);
  });

  test('control: excessive drift is detected', () => {
    const faults = [fault(S, S, ofDrift(4e-4)), fault(1.5 * S, S, ofDrift(-4e-4))];
    expect(worstDrift(file(punctual, { nodes, faults }))).toBeGreaterThan(limit);
    expect(worstDrift(file(punctual, { faults }))).toBeLessThanOrEqual(limit);
  });
});

// ---- two phases

const HEALED = 2.5 * S;
const PROGRESS = 1.2 * S; // the fault-free phase lasts 1.25 times as long

/** Returns the faults that are still active in the final, fault-free phase, and the nodes that they affect. */
function lingering(
  scenario: Scenario,
  known = models,
): { readonly faults: readonly FaultRecord[]; readonly nodes: ReadonlySet<string> } {
  const { record } = simulate(scenario, known, { seed: scenario.seed });
  const faults = record.faults.filter(({ from, to, affected, kind }, i) => {
    const { action } = scenario.faults[i]!;
    const instant =
      kind === 'request' || kind === 'restart' || (action.kind === 'clock' && action.drift === 0);
    return !instant && to > HEALED && (affected > 0 || from < to);
  });
  return { faults, nodes: new Set(faults.flatMap(({ nodes }) => nodes)) };
}

describe('a fault phase followed by a fault-free phase', () => {
  const cases = casesOf(file(sturdy), { ...MANY, progress: PROGRESS });
  const plans = generated(cases, 400);
  const left = plans.map((each) => lingering(each));

  test('at most a minority is down when the fault-free phase begins, and only in some runs', () => {
    for (const { nodes } of left) expect(nodes.size).toBeLessThanOrEqual(2);
    expect(left.filter(({ nodes }) => nodes.size > 0).length).toBeGreaterThan(20);
    expect(left.filter(({ nodes }) => nodes.size === 0).length).toBeGreaterThan(100);
    const kinds = new Set(left.flatMap(({ faults }) => faults.map(({ kind }) => kind)));
    expect([...kinds].toSorted()).toEqual(['crash', 'partition', 'pause']);
  });

  test('no membership change is requested while nodes are permanently down', () => {
    for (const [i, { faults }] of plans.entries())
      if (left[i]!.nodes.size > 0) expect(faults.some(({ action }) => action.kind === 'request')).toBe(false);
  });

  test('clients send requests until the end', () => {
    for (const { clients, duration } of plans) {
      const [{ arrivals, maxOperations } = clients[0]!] = clients;
      const batch = arrivals.kind === 'batches' && arrivals.size.kind === 'fixed' ? arrivals.size.count : 1;
      const of = arrivals.kind === 'batches' ? arrivals.of : arrivals;
      expect('rate' in of && (of.rate * batch * duration) / S).toBeLessThanOrEqual(maxOperations);
    }
  });

  test('progress is expected of every client group only if there are two phases', () => {
    for (const { expect: expectations } of plans)
      expect(expectations.map(({ kind }) => kind)).toEqual(['progress']);
    const [one] = generated(casesOf(file(sturdy)), 1);
    expect(one!.expect).toEqual([]);
  });

  test('no node stays down if clients are pinned to it, or if the model needs all nodes', () => {
    const pinned = clientGroup({ name: 'app', target: 'db', balance: { kind: 'pinned' } });
    const indispensable = modelThat('test/indispensable', { never: [], goneMax: 0 });
    const known = new Map<string, AnyModel>([...models, [indispensable.name, indispensable]]);
    for (const base of [file(sturdy, { clients: [pinned] }), file(indispensable)]) {
      const all = generated(casesOf(base, { ...MANY, progress: PROGRESS }), 100, known);
      expect(all.flatMap((each) => lingering(each, known).faults)).toEqual([]);
    }
  });

  test('a minority stays down if the file expects progress, and the model claims it', () => {
    const claiming = modelThat('test/claiming', { never: [], goneMax: 'minority' });
    const known = new Map<string, AnyModel>([...models, [claiming.name, claiming]]);
    const progress = { kind: 'progress', text: 'progress(app) within 1s', client: 'app', within: S } as const;
    const all = generated(casesOf(file(claiming, { expect: [progress] }), MANY), 100, known);
    expect(all.flatMap((each) => lingering(each, known).faults)).not.toEqual([]);
  });

  test('no required node stays down if the file expects recovery', () => {
    const indispensable = modelThat('test/indispensable', { never: [], goneMax: 0 });
    const known = new Map<string, AnyModel>([...models, [indispensable.name, indispensable]]);
    const converges = { kind: 'converges', text: 'converges(db) within 1s', group: 'db', within: S } as const;
    const endless = (base: Scenario) =>
      generated(casesOf(base, MANY), 100, known)
        .flatMap(({ faults }) => faults)
        .filter(({ duration, action }) => duration === undefined && ENDING.includes(action.kind));
    expect(endless(file(indispensable, { expect: [converges] }))).toEqual([]);
    // A model that declares nothing is assumed to need a majority. Safety is required of all models.
    expect(endless(file(sturdy, { expect: [converges] }))).not.toEqual([]);
    expect(endless(file(indispensable))).not.toEqual([]);
  });

  test('no message is delayed long enough to block progress in the fault-free phase', () => {
    const latest = (all: readonly Scenario[]) =>
      Math.max(
        ...all.flatMap(({ network, faults }) => {
          const worse = faults.flatMap(({ action }) => (action.kind === 'degrade' ? [action.link] : []));
          const late = [network, ...worse].map(({ latency }) => (latency ? quantile(latency)(0.999) : 0));
          return [...late, ...worse.map(({ bandwidth }) => (bandwidth === undefined ? 0 : Infinity))];
        }),
      );
    expect(latest(plans)).toBeLessThan(PROGRESS / 2);
    expect(latest(generated(casesOf(file(sturdy), MANY), 100))).toBeGreaterThan(PROGRESS); // control: one phase allows longer delays
  });

  test('a fault in the file postpones the fault-free phase', () => {
    const own = fault(2 * S, 400 * MS, { kind: 'pause', nodes: db });
    const all = generated(casesOf(file(sturdy, { faults: [own] }), { ...MANY, progress: PROGRESS }), 100);
    expect(Math.max(...all.flatMap(({ faults }) => faults.map(({ at }) => at)))).toBeGreaterThan(HEALED);
  });

  test('control: without a second phase, faults can stay active on a majority', () => {
    const all = generated(casesOf(file(sturdy), MANY), 100).map((each) => lingering(each));
    expect(all.some(({ nodes }) => nodes.size > 2)).toBe(true);
  });
});
