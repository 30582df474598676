/**
 * The fluid model of a backlog (Newell, Applications of Queueing Theory, 1982, ch. 2). The backlog grows at the
 * publish rate and shrinks at the capacity of the running consumers. The model ignores randomness, so it is accurate
 * only for large backlogs.
 */

import { fateOf } from '../../../src/analysis/toolkit.js';
import { type Instant, SECOND } from '../../../src/model/index.js';
import {
  type ClientGroup,
  type Distribution,
  type FaultRecord,
  mean,
  type NodeGroup,
  type Scenario,
  sumOf,
} from '../../../src/plugin.js';
import type { Flow } from './history-types.js';

/** A period in which the rates are constant. Rates are in messages per ns. */
interface Phase {
  readonly from: Instant;
  readonly to: Instant;
  readonly inflow: number;
  readonly capacity: number;
}

/** The settings of a plain queue, whose throughput is limited only by its consumers and their prefetch. */
const PLAIN = {
  ack: 'manual',
  ordering: 'none',
  copyPer: 'group',
  pull: false,
  queueLimit: Infinity,
  maxUnacked: Infinity,
  maxUnackedPerKey: Infinity,
  discipline: 'fifo',
};

function isPlain({ model, params }: NodeGroup): boolean {
  const { dispatch, deliveryDelay: delay, prefetchByGroup } = params;
  return (
    model === 'messaging/queue' &&
    Object.entries(PLAIN).every(([name, value]) => params[name] === value) &&
    dispatch !== 'single-active' &&
    Object.values(prefetchByGroup!).flat().length === 0 &&
    typeof delay === 'object' &&
    'delays' in delay &&
    delay.delays.length === 0 &&
    mean(delay.other) === 0
  );
}

/**
 * Computes the fluid model. It applies if clients publish to a plain queue at steady rates, consumers only compute and
 * wait, and faults only crash or pause consumers. Returns `undefined` if the model does not apply or no backlog builds
 * up.
 */
export function fluidOf(
  scenario: Scenario,
  flow: Flow,
  faults: readonly FaultRecord[],
): ((at: Instant) => { readonly messages: number; readonly lag_s: number }) | undefined {
  const { nodes, network, duration } = scenario;
  const broker = nodes.find(({ name }) => name === flow.broker)!;
  const clients = scenario.clients.filter(({ target }) => target === flow.broker);
  const consumers = nodes.filter(({ name }) => flow.consumers.includes(name));
  const stopsConsumers = (fault: FaultRecord) =>
    ['crash', 'pause'].includes(fault.kind) && fault.nodes.every((node) => isIn(consumers, node));
  const isConserved = flow.messages.every(
    (each) =>
      each.publishes.every(({ from, status = 'ok' }) => isIn(clients, from) && status === 'ok') &&
      fateOf(each) !== 'dropped' &&
      fateOf(each) !== 'dead',
  );
  if (!isPlain(broker) || !isConserved || !faults.every(stopsConsumers)) return undefined;
  if (consumers.some(({ lifecycle }) => lifecycle !== undefined)) return undefined;
  // The distances between zones would change the round trip of an acknowledgement.
  if (scenario.regions !== undefined) return undefined;
  if (network.loss > 0 || network.links.length > 0 || network.bandwidth !== Infinity) return undefined;
  const changes = [
    ...clients.flatMap(({ from, until }) => [from, until]),
    ...faults.flatMap(({ from, to }) => [from, to]),
  ];
  const starts = [...new Set([0, ...changes])].filter((at) => at < duration).sort((a, b) => a - b);
  const phases = starts.map((from, i): Phase => {
    const down = [
      ...new Set(faults.flatMap((fault) => (fault.from <= from && from < fault.to ? fault.nodes : []))),
    ];
    const up = (group: NodeGroup) => group.count - down.filter((node) => isIn([group], node)).length;
    return {
      from,
      to: starts[i + 1] ?? duration,
      inflow: sumOf(clients, (each) => (each.from <= from && from < each.until ? rateOf(each) : 0)),
      capacity: sumOf(consumers, (group) => up(group) && up(group) * capacityOf(group, broker, scenario)),
    };
  });
  if (phases.some(({ inflow, capacity }) => !Number.isFinite(inflow - capacity))) return undefined;
  return phases.some(({ inflow, capacity }) => inflow > capacity) ? (at) => stateAt(phases, at) : undefined;
}

const isIn = (groups: readonly { readonly name: string }[], node: string): boolean =>
  groups.some(({ name }) => node.startsWith(`${name}/`));

/** Returns the publish rate in messages per ns, or `NaN` if the rate is not steady. */
const rateOf = ({ arrivals, maxOperations }: ClientGroup): number =>
  (arrivals.kind === 'poisson' || arrivals.kind === 'constant') && maxOperations === Infinity
    ? arrivals.rate / SECOND
    : NaN;

/**
 * Returns how many messages one node can process per ns, as limited by its cores, its threads or the prefetch. Returns
 * `NaN` if the capacity is unknown.
 */
function capacityOf({ model, params }: NodeGroup, broker: NodeGroup, { network }: Scenario): number {
  const { operations, threads, cores } = params;
  if (model !== 'service' || typeof operations !== 'object' || !('steps' in operations)) return NaN;
  const steps = operations.steps[0]!.steps as readonly { kind: string; time: Distribution }[];
  if (operations.steps.length > 1 || steps.some(({ kind }) => kind !== 'compute' && kind !== 'wait'))
    return NaN;
  const busy = sumOf(steps, ({ time }) => mean(time));
  const computing = sumOf(steps, ({ kind, time }) => (kind === 'compute' ? mean(time) : 0));
  // The broker persists an acknowledgement before it sends the next message.
  const round = busy + (broker.count > 1 ? 4 : 2) * mean(network.latency) + mean(broker.disk.sync);
  return Math.min(Number(cores) / computing, Number(threads) / busy, Number(broker.params.prefetch) / round);
}

function stateAt(phases: readonly Phase[], at: Instant) {
  const past = phases.filter(({ from }) => from < at);
  const lengthOf = ({ from, to }: Phase) => Math.min(to, at) - from;
  const messages = past.reduce(
    (sum, each) => Math.max(0, sum + (each.inflow - each.capacity) * lengthOf(each)),
    0,
  );
  // The queue is FIFO, so the lag equals the time that it took to publish the backlog.
  let left = messages;
  let lag = 0;
  for (const phase of past.toReversed()) {
    if (left < ROUNDING) break;
    const time = Math.min(lengthOf(phase), left / phase.inflow);
    lag += time;
    left -= time * phase.inflow;
  }
  return { messages, lag_s: lag / SECOND };
}

/** A remainder below this number of messages is treated as a rounding error. */
const ROUNDING = 1e-6;
