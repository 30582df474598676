/**
 * Computes predictions for stations behind a front node, such as a dispatcher or a fork-join node.
 *
 * All clients must use the same front node, and that node must forward to a single group of stations.
 */

import { isStable, type Theory } from '../../../analysis/stats/theory/prediction.js';
import { forkJoin, powerOfChoices, redundancy, tailAtScale } from '../../../analysis/stats/theory.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Spread } from '../../../model/model.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import type { Models } from '../../run/simulate.js';
import { exponentialMean, isPlain, sameService, type TheoryStation } from '../../run/stated-stations.js';
import type { Flow, Flows } from './flows.js';
import { isCritical } from './loads.js';
import { singleQueueTheories } from './open.js';
import { type Known, knownOf, type StationTheory } from './prediction-index.js';
import { callsOnce, processOfClients, steady } from './processes.js';
import { ofOne, type TheoryResults } from './results.js';

export interface Behind {
  readonly found: readonly StationTheory[];
  readonly known: Known;
  /** Predicted response times by the clients' target. */
  readonly responseTimes: ReadonlyMap<string, TheoryResults>;
}

interface Front {
  readonly name: string;
  readonly station: TheoryStation;
  readonly spread: Spread;
  readonly instant: boolean;
}

export function behindFront(front: Front, flows: Flows, quantiles: readonly number[]): Behind | undefined {
  const { name, station } = front;
  // The front node must forward to the stations, and not to itself.
  const isRevisited = [...flows.get(name)!.visits.values()].some((visits) => visits > 1);
  if (isRevisited || flows.get(station.name)!.visits.size === 0) return undefined;
  const nodes = new Map([[station.name, station.nodes]]);
  const at = (quantiles: readonly number[]) => theoriesOf(front, flows, quantiles);
  const found = at(quantiles);
  const known = knownOf(found, nodes, true);
  // The prediction goes in the front node's own row if it has one, and otherwise in the rows of the stations.
  const of = found.some((each) => each.of === name) ? name : station.name;
  const mean = known.get('sojourn', of);
  const refused = known.get('dropped', station.name) ?? 0;
  const sojourns = ofOne(of, known, (quantiles) => knownOf(at(quantiles), nodes, true), {
    refused,
    messages: 4,
  });
  return { found, known, responseTimes: new Map(mean === undefined ? [] : [[name, sojourns]]) };
}

/** Returns `undefined` unless the scenario has a front node that the closed forms support. */
export function frontOf(
  scenario: Scenario,
  models: Models,
  stations: readonly TheoryStation[],
): Front | undefined {
  const { clients, nodes, network } = scenario;
  const [station] = stations;
  const others = nodes.filter(({ name }) => name !== station?.name);
  const [group] = others;
  if (station === undefined || group === undefined || others.length > 1 || group.count > 1) return undefined;
  const queue = models.get(group.model)?.queue;
  const constant = network.latency.kind === 'constant';
  if (!callsOnce({ ...POLICY_DEFAULTS, ...group.calls[station.name] })) return undefined;
  if (queue?.kind !== 'front' || !constant || station.next.length > 0 || !station.responds) return undefined;
  const spread = queue.spread(group.params);
  const isPoisson = clients.every(
    (each) =>
      each.target === group.name && processOfClients(each)?.kind === 'poisson' && steady(each, scenario),
  );
  if (spread === undefined || clients.length === 0 || !isPoisson) return undefined;
  const instant = network.latency.kind === 'constant' && network.latency.value === 0;
  return { name: group.name, station, spread, instant };
}

function theoriesOf(front: Front, flows: Flows, quantiles: readonly number[]): readonly StationTheory[] {
  const { name, station, spread, instant } = front;
  const { nodes } = station;
  const { rate, operations } = flows.get(name)!;
  const flow = flows.get(station.name)!;
  if (isCritical(station, flow)) return [];
  const atRandom = () => singleQueueTheories(station, flow, { kind: 'poisson' }, quantiles);
  const of = (group: string, theory: ReturnType<typeof powerOfChoices>): readonly StationTheory[] =>
    isStable(theory) ? [{ of: group, theory }] : [];
  const service = plainMean(station, operations);
  switch (spread.kind) {
    case 'random':
      return atRandom();
    case 'in turn':
      return nodes === 1
        ? atRandom()
        : singleQueueTheories(station, flow, { kind: 'in turn', nodes }, quantiles);
    case 'shortest':
      // The theory assumes that the dispatcher knows the current queue lengths, which requires a zero network delay.
      if (service === undefined || !instant || spread.of >= nodes) return [];
      return of(
        station.name,
        powerOfChoices({ arrivals: flow.rate, service, choices: spread.of }, quantiles),
      );
    case 'first':
      if (service === undefined || !instant || spread.of > nodes) return [];
      return of(name, redundancy({ arrivals: rate, service, servers: nodes, copies: spread.of }));
    case 'last': {
      const parts = Math.min(spread.of, nodes);
      const leaves = atRandom();
      if (station.servers === Infinity) {
        const law = sameService(station, operations);
        return law === undefined
          ? leaves
          : [...leaves, { of: name, theory: slowest(parts, law, rate, quantiles) }];
      }
      if (service === undefined || parts < nodes) return leaves;
      return [...leaves, ...of(name, forkJoin({ arrivals: rate, service, branches: nodes }))];
    }
  }
}

/** Sojourn time of the whole request, the slowest of its parts. */
function slowest(leaves: number, service: Distribution, rate: number, quantiles: readonly number[]): Theory {
  const theory = tailAtScale({ leaves, service }, quantiles);
  const predictions = theory.predictions.flatMap(({ of, metric, ...rest }) =>
    of === 'all leaves' && metric === 'sojourn' ? [{ metric, ...rest }] : [],
  );
  const mean = predictions.find(({ quantile }) => quantile === undefined)?.value;
  const inSystem =
    mean === undefined ? [] : [{ metric: 'in system', value: (rate * mean) / 1000, unit: 'count' } as const];
  return { ...theory, predictions: [...predictions, ...inSystem] };
}

/** Mean service time if it is exponential, at a single server with an unlimited queue. */
const plainMean = (station: TheoryStation, operations: Flow['operations']): number | undefined =>
  station.servers === 1 && isPlain(station) ? exponentialMean(station, operations) : undefined;
