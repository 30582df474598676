/**
 * Computes predictions for stations behind a front node, such as a dispatcher or a fork-join node.
 *
 * All clients must use the same front node, and that node must forward to a single group of stations.
 */

import {
  forkJoin,
  isStable,
  powerOfChoices,
  redundancy,
  type Theory,
  tailAtScale,
} from '../../../analysis/stats/theory.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Spread } from '../../../model/model.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Models } from '../../run/simulate.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import { exponentialMean, isPlain, sameService } from '../../run/stated-stations.js';
import { callsOnce, type Flow, isSingle, poissonOf, steady } from './flows.js';
import type { StationTheory } from './known.js';
import { type Known, knownOf } from './known.js';
import { openTheories } from './open.js';
import type { TheoryResults } from './results.js';
import { ofOne } from './results.js';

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
  /** Total requests per second of all clients. */
  readonly rate: number;
  readonly operations: Flow['operations'];
  readonly instant: boolean;
}

export function behindFront(
  scenario: Scenario,
  models: Models,
  stations: readonly TheoryStation[],
  quantiles: readonly number[],
): Behind | undefined {
  const front = frontOf(scenario, models, stations);
  if (front === undefined) return undefined;
  const { name, station } = front;
  const nodes = new Map([[station.name, station.nodes]]);
  const at = (quantiles: readonly number[]) => theoriesOf(front, quantiles);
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

function frontOf(scenario: Scenario, models: Models, stations: readonly TheoryStation[]): Front | undefined {
  const { clients, nodes, network } = scenario;
  const [station] = stations;
  const others = nodes.filter(({ name }) => name !== station?.name);
  const [group] = others;
  if (station === undefined || group === undefined || others.length > 1 || group.count > 1) return undefined;
  const queue = models.get(group.model)?.queue;
  const constant = network.latency.kind === 'constant';
  if (!callsOnce({ ...POLICY_DEFAULTS, ...group.calls[station.name] })) return undefined;
  if (queue?.kind !== 'front' || !constant || station.next.length > 0 || !station.responds) return undefined;
  const to = group.params[queue.to];
  const whole =
    typeof to === 'object' && 'nodes' in to && to.nodes.length === 1 && to.nodes[0] === station.name;
  const spread = queue.spread(group.params);
  const rates = clients.map((client) => rateOf(client, group.name, scenario));
  if (!whole || spread === undefined || !rates.every((rate) => rate !== undefined)) return undefined;
  const rate = rates.reduce((sum, each) => sum + each, 0);
  const operations = clients.flatMap((client, i) =>
    client.operations.map(({ f, weight }) => ({ f, weight: (weight * rates[i]!) / rate })),
  );
  const instant = network.latency.kind === 'constant' && network.latency.value === 0;
  return clients.length === 0 ? undefined : { name: group.name, station, spread, rate, operations, instant };
}

function rateOf(client: ClientGroup, front: string, scenario: Scenario): number | undefined {
  const [rate, batch] = poissonOf(client.arrivals);
  return client.target === front && isSingle(batch) && steady(client, scenario) ? rate : undefined;
}

function theoriesOf(front: Front, quantiles: readonly number[]): readonly StationTheory[] {
  const { name, station, spread, rate, operations, instant } = front;
  const { nodes } = station;
  const each = (arrivals: Flow['arrivals']) =>
    openTheories([station], [{ to: station.name, arrivals, operations }], quantiles);
  const alone = (per: number) => each({ kind: 'poisson', rate: per, batch: { kind: 'fixed', count: 1 } });
  const of = (group: string, theory: ReturnType<typeof powerOfChoices>): readonly StationTheory[] =>
    isStable(theory) ? [{ of: group, theory }] : [];
  const service = plainMean(station, operations);
  switch (spread.kind) {
    case 'random':
      return alone(rate / nodes);
    case 'in turn':
      return nodes === 1
        ? alone(rate)
        : each({ kind: 'renewal', interarrival: { kind: 'erlang', shape: nodes, mean: nodes / rate } });
    case 'shortest':
      // The theory assumes that the dispatcher knows the current queue lengths, which requires a zero network delay.
      if (service === undefined || !instant || spread.of >= nodes) return [];
      return of(
        station.name,
        powerOfChoices({ arrivals: rate / nodes, service, choices: spread.of }, quantiles),
      );
    case 'first':
      if (service === undefined || !instant || spread.of > nodes) return [];
      return of(name, redundancy({ arrivals: rate, service, servers: nodes, copies: spread.of }));
    case 'last': {
      const parts = Math.min(spread.of, nodes);
      const leaves = alone((rate * parts) / nodes);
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
