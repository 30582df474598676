/** Recomputes the values of the table of phases from raw logs of a run, without any code of the record. */
import type { SeriesIdentity } from '../../../../src/analysis/results/phases.js';
import type { RunRecord } from '../../../../src/analysis/run-record.js';
import { sumOf } from '../../../../src/kernel/collect.js';
import type { World } from '../../../../src/sim/world/world.js';

interface Work {
  readonly of: string;
  readonly due: number;
  latency?: number;
  isDegraded?: boolean;
  attempts?: () => number;
}

/** The state of a station from an instant on. */
interface State {
  readonly at: number;
  readonly busy: number;
  readonly queue: number;
  readonly servers: number;
}

/** Pass `options` to `simulate`. They log each call and each arrival, and the state of each station after each event. */
export function rawLog() {
  const calls: Work[] = [];
  const arrivals: { group: string; at: number; count: number }[] = [];
  const stations = new Map<string, State[]>();
  let world: World;
  let previous = 0;
  const steer = (own: World) => {
    world = own;
    const { kernel, nodes, callers, work } = own;
    const call = callers.calls.call.bind(callers.calls);
    callers.calls.call = (edge, outgoing, onResponse, given) => {
      const ended: typeof onResponse = (response, of) => {
        logged.latency = ['ok', 'no'].includes(response.status) ? kernel.now - logged.due : Infinity;
        onResponse(response, of);
      };
      const operation = call(edge, outgoing, ended, given);
      const of = `${nodes[edge.caller]!.group.name} → ${operation.edge.group}`;
      const logged: Work = { of, due: kernel.now, attempts: () => operation.tries + operation.hedges };
      if (outgoing.request.f !== 'handshake') calls.push(logged);
      return operation;
    };
    const arrived = work.arrived.bind(work);
    work.arrived = (node, request, count) => {
      if (request.f !== 'handshake') arrivals.push({ group: node.group.name, at: kernel.now, count });
      arrived(node, request, count);
    };
  };
  const onEvent = () => {
    if (world.kernel.now > previous) logStations(world, previous, stations);
    previous = world.kernel.now;
  };
  return { options: { steer, onEvent }, flush: onEvent, calls, arrivals, stations, world: () => world };
}

/** A throttled CPU holds jobs that do not run, which its occupancy does not show. */
function logStations({ nodes }: World, at: number, log: Map<string, State[]>): void {
  for (const node of nodes)
    for (const station of node.cpu === undefined ? (node.stations ?? []) : []) {
      const key = `${station.name}@${node.name}`;
      const states = log.get(key) ?? log.set(key, []).get(key)!;
      const last = states.at(-1);
      const servers = node.mode === 'down' ? 0 : last?.servers || station.usage().servers;
      const { inService } = station.occupancy();
      const busy = Math.min(inService, servers);
      const queue = station.queueLength() + inService - busy;
      if (last?.busy !== busy || last.queue !== queue || last.servers !== servers)
        states.push({ at, busy, queue, servers });
    }
}

type Log = ReturnType<typeof rawLog>;

/** Returns `undefined` for a series that the logs do not cover, and `null` for a value that is missing or infinite. */
export function recomputed(log: Log, record: RunRecord, series: SeriesIdentity, from: number, to: number) {
  const { source, of, name, statistic } = series;
  const isIn = (at: number) => from <= at && at < to;
  const seconds = (to - from) / 1e9;
  const operations = record.clients.flatMap((client) =>
    client.operations
      .filter((each) => isIn(each.intendedAt ?? each.invokedAt) && !each.restarted)
      .map(({ f, name = f, key, invokedAt, intendedAt = invokedAt, completedAt, outcome, no, degraded }) => ({
        of: [name, log.world().keyClasses.of(key)].some((part) => `${client.name}.${part}` === of)
          ? of
          : client.name,
        due: intendedAt,
        latency: outcome === 'ok' || no || degraded ? completedAt! - intendedAt : Infinity,
        isDegraded: degraded === true,
      })),
  );
  if (source === 'client')
    return ofWork(
      operations.filter((each) => each.of === of),
      statistic,
      seconds,
    );
  if (source === 'edge') {
    const own = log.calls.filter((each) => each.of === of && isIn(each.due));
    return own.length > 0 && own.every(({ latency }) => latency !== undefined)
      ? ofWork(own, statistic, seconds)
      : undefined;
  }
  if (source === 'group' && name === 'requests') {
    const count = sumOf(log.arrivals, (each) => (each.group === of && isIn(each.at) ? each.count : 0));
    return finite(count / (statistic === 'rate' ? seconds : operations.length));
  }
  const nodes = [...log.stations].filter(([key]) => key.startsWith(`${name}@${of}/`));
  if (source !== 'resource' || nodes.length === 0) return undefined;
  const byNode = nodes.map(([, states]) =>
    states
      .map((state, i) => ({
        ...state,
        time: Math.min(to, states[i + 1]?.at ?? to) - Math.max(from, state.at),
      }))
      .filter(({ time }) => time > 0),
  );
  if (statistic === 'queue-max') return byNode.flat().reduce((most, { queue }) => Math.max(most, queue), 0);
  const shares = byNode.map(
    (own) => sumOf(own, (each) => each.busy * each.time) / sumOf(own, (each) => each.servers * each.time),
  );
  return statistic === 'busiest' ? finite(Math.max(...shares.filter(Number.isFinite))) : undefined;
}

const finite = (value: number | undefined) => (Number.isFinite(value) ? value! : null);

function ofWork(all: readonly Work[], statistic: string, seconds: number) {
  const sorted = Float64Array.from(all, ({ latency }) => latency! / 1e6).sort();
  const share = (of: (each: Work) => unknown) => finite(sumOf(all, (each) => Number(of(each))) / all.length);
  if (statistic === 'rate') return all.length / seconds;
  if (statistic === 'errors') return share(({ latency }) => latency === Infinity);
  if (statistic === 'degraded') return share(({ isDegraded }) => isDegraded);
  if (statistic === 'attempts') return share(({ attempts }) => attempts!());
  return /^p\d+$/.test(statistic)
    ? finite(sorted[Math.ceil((Number(statistic.slice(1)) * all.length) / 100) - 1])
    : undefined;
}
