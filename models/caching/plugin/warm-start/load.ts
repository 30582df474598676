/** The load at the start of a scenario, which a warm start assumes to have lasted for a long time. */
import { MILLISECOND, SECOND } from '../../../../src/model/index.js';
import type { ClientGroup, KeyBand, Scenario } from '../../../../src/plugin.js';
import { createStreams, keyBands, mean, openLoop } from '../../../../src/plugin-private.js';

/** One operation of one client group. */
export interface Flow {
  readonly clients: ClientGroup;
  readonly f: string;
  /** The operation's share of the group's operations. */
  readonly weight: number;
  /** Operations per ns. For closed-loop clients, this is a guess until a pilot run has measured it. */
  readonly rate: number;
  /** The popularity of the keys, or `undefined` if it has no steady state. */
  readonly bands: readonly KeyBand[] | undefined;
}

/** The response time that the first guess of a closed loop's rate assumes. */
const RESPONSE_GUESS = 10 * MILLISECOND;
/** The rate of an open loop is estimated from this many repetitions of its first arrivals. */
const REPETITIONS = 2000;
const ARRIVALS = 32;
const BATCH_MAX = 10_000;

/** The client groups that send operations when the measurement begins. */
export const activeClients = ({ clients, warmUp }: Scenario): readonly ClientGroup[] =>
  clients.filter(
    ({ from, until, script, schedule, maxOperations }) =>
      from <= warmUp && until > warmUp && (script ?? schedule) === undefined && maxOperations > 0,
  );

export function flowsOf(scenario: Scenario): readonly Flow[] {
  return activeClients(scenario).flatMap((clients) => {
    const total = rateOf(clients);
    const bands = keyBands(clients.keys);
    return clients.operations
      .filter(({ f, weight }) => weight * total > 0 && !isTransaction(clients, f))
      .map(({ f, weight }) => ({ clients, f, weight, rate: weight * total, bands }));
  });
}

/** The operations that a pilot run needs for each key. With few keys, the state of a cache soon forgets its start. */
const OPERATIONS_PER_KEY = 50;

export const operationsFor = (flows: readonly Flow[]): number =>
  OPERATIONS_PER_KEY * Math.max(1, ...flows.map(({ bands }) => bands?.at(-1)?.end ?? 0));

const isTransaction = ({ transactions = {} }: ClientGroup, f: string): boolean =>
  Object.hasOwn(transactions, f);

function rateOf({ arrivals, count, from }: ClientGroup): number {
  if (arrivals.kind === 'closed') return count / (mean(arrivals.think) + RESPONSE_GUESS);
  if (arrivals.kind === 'poisson') return arrivals.rate / SECOND;
  const draw = createStreams('warm start').named('arrivals');
  let gaps = 0;
  let time = 0;
  for (let i = 0; i < REPETITIONS && gaps < REPETITIONS * ARRIVALS; i++) {
    const next = openLoop(arrivals, draw);
    const first = next(from);
    if (first === undefined) return 0;
    let last = first;
    // Stop only at the first arrival of a batch, so that whole batches are counted.
    for (let n = 1, isDone = false; !isDone && n < BATCH_MAX; n++) {
      const at = next(last);
      if (at === undefined) break;
      isDone = n >= ARRIVALS && at > last;
      last = at;
      gaps++;
    }
    time += last - first;
  }
  return time > 0 ? gaps / time : 0;
}
