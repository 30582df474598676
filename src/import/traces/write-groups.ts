/** Writes the groups, the call policies, the network and the clients of a traced system. */
import { formatCount, formatDuration, formatRatio } from '../../analysis/format.js';
import { sumOf } from '../../kernel/collect.js';
import { pow } from '../../kernel/math.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { Commented, type Draft, type Path, type Written } from '../draft.js';
import { fitMeasured, timeText } from '../fit.js';
import { arrivalsOf, quantileOf, weightOf } from './measurement.js';
import { type Edge, type Entry, edgesOf, type Service, type System, servicesOf } from './system.js';
import { completionsOf, writeBroker } from './write-messaging.js';

/** A run has about this many requests, and lasts at most 10 minutes. If half a minute has more, `run` chooses the times. */
const REQUESTS = 10_000;
/** The least bound on the time of a message, which includes the broker's own delays. */
const DONE_MIN = 10 * MILLISECOND;
/** An unknown limit of attempts is so high that at most this many more of the traced calls are expected to fail. */
const UNSEEN_FAILURES = 0.05;
const ATTEMPTS_MAX = 100;

export function writeGroups(draft: Draft, system: System): void {
  const links: Written[] = [];
  const addLink = (from: string, to: string, { overheads }: Edge) => {
    if (overheads.length === 0) return;
    const latency = fitMeasured(
      overheads.map((time) => time / 2),
      { tolerance: toleranceOf(system) },
    );
    links.push({ from, to, latency });
  };
  const services = servicesOf(system);
  for (const service of services) {
    if (service.broker === undefined) writeGroup(draft, service);
    for (const [callee, edge] of edgesOf(service)) addLink(service.name, callee.name, edge);
  }
  for (const service of services) if (service.broker !== undefined) writeBroker(draft, system, service);
  let rate = 0;
  const bounds: string[] = [];
  for (const [service, entry] of system.entries) {
    const name = clientsNameOf(system, service);
    rate += writeClients(draft, name, service, entry, system);
    addLink(name, service.name, entry.edge);
    bounds.push(...boundOf(name, entry.latencies, entry.failed));
  }
  const completions = completionsOf(system).filter(({ times, failed }) => 3 * failed < times.length);
  for (const { group, times, failed } of completions)
    bounds.push(...boundOf(`${group}.done`, times, failed, DONE_MIN));
  if (bounds.length > 0) {
    draft.set(['expect'], bounds);
    const least = completions.length === 0 ? '' : ` (for messages, at least ${timeText(DONE_MIN)})`;
    draft.guess(['expect'], `Each bound is twice the traced latency${least}, and not your SLO.`);
  }
  draft.set(
    ['network', 'latency'],
    '0s',
    'assumed where only one side of a call has a span, which then includes the network',
  );
  if (links.length > 0)
    draft.set(['network', 'links'], links, 'half of the time by which a client span exceeds its server span');
  const minutes = Math.min(10, Math.round(REQUESTS / rate / 60));
  if (minutes === 0) return;
  draft.set(['duration'], `${minutes}min`);
  draft.set(['warmUp'], `${6 * minutes}s`);
}

function clientsNameOf({ entries, services, topics }: System, target: Service): string {
  const isOnly = [...entries.keys()].filter(({ broker }) => broker === undefined).length === 1;
  const plain = target.broker ? `${target.name}-producers` : isOnly ? 'users' : `${target.name}-users`;
  return services.has(plain) || topics.has(plain) ? `${plain}-clients` : plain;
}

function boundOf(subject: string, times: readonly Duration[], failed: number, least = 0): readonly string[] {
  // Choose a percentile that lies safely below the failed requests, which rank as slowest.
  const percentile =
    [99, 90, 50].find((each) => failed / (times.length + failed) < (1 - each / 100) / 2) ?? 50;
  const bound = Math.max(least, 2 * quantileOf(times, percentile / 100));
  return bound >= 1000 ? [`p${percentile}(${subject}) < ${timeText(bound, 2)}`] : [];
}

/** The acceptable fitting error of one step, which is 1 % of a typical request's latency. */
export const toleranceOf = ({ entries }: System): Duration =>
  0.01 * Math.min(...Array.from(entries.values(), ({ latencies }) => quantileOf(latencies, 0.5) ?? 0));

function writeGroup(draft: Draft, service: Service): void {
  const { name, instances, hasThreads } = service;
  const isTraced = instances.size > 0;
  const need = (path: string, what: string, option: string) =>
    draft.unknown.set(`nodes.${path}`, { what, option });
  draft.set(
    ['nodes', name],
    { model: 'service' },
    isTraced ? undefined : `Only the callers of ${name} have spans.`,
  );
  if (instances.size > 1) draft.set(['nodes', name, 'count'], instances.size, 'the instances in the traces');
  draft.set(['nodes', name, 'params'], {});
  if (isTraced) need(`${name}.params.cores`, `the cores of each node of ${name}`, `--cores ${name}=N`);
  if (hasThreads)
    need(`${name}.params.threads`, `the threads of each node of ${name}`, `--threads ${name}=N`);
  for (const [callee, edge] of edgesOf(service)) {
    draft.set(['nodes', name, 'calls', callee.name], policyOf(edge));
    guessAttempts(draft, ['nodes', name, 'calls', callee.name], edge);
    if (edge.hasPool)
      need(
        `${name}.calls.${callee.name}.limit`,
        `the pool of each node of ${name} for ${callee.name}`,
        `--pool ${name}.${callee.name}=N`,
      );
    else if (callee.instances.size === 0 && callee.broker === undefined)
      need(
        `${callee.name}.params.threads`,
        `the requests that ${callee.name} serves at once`,
        `--threads ${callee.name}=N`,
      );
  }
}

/** Infers a timeout from failed attempts of nearly equal duration, if hardly any successful attempt took longer. */
export function timeoutOf({
  unanswered,
  succeeded,
}: Edge): { readonly time: Duration; readonly count: number } | undefined {
  if (unanswered.length < 2) return undefined;
  const slowest = quantileOf(succeeded, 0.998) ?? 0;
  const long = unanswered.filter((time) => time >= 0.95 * slowest);
  const typical = quantileOf(long, 0.5);
  const count = long.filter((time) => Math.abs(time - typical) <= 0.05 * typical).length;
  return count >= 2 && 2 * count > long.length ? { time: Number(typical.toPrecision(2)), count } : undefined;
}

/**
 * If no call gave up, the traces show only a lower bound of the attempts. Simulated attempts fail independently, so
 * that bound would make calls fail although the traced ones succeeded.
 */
function attemptsOf({ attempts: seen, isExhausted, outcomes }: Edge): number {
  const excessWith = (attempts: number) =>
    sumOf(
      [...outcomes.values()],
      (each) => each.calls * pow(each.failedAttempts / each.attempts, attempts) - each.failedCalls,
    );
  let attempts = seen;
  while (!isExhausted && attempts < ATTEMPTS_MAX && excessWith(attempts) > UNSEEN_FAILURES) attempts++;
  return attempts;
}

function guessAttempts(draft: Draft, policy: Path, edge: Edge): void {
  if (attemptsOf(edge) > edge.attempts)
    draft.guess(
      [...policy, 'attempts'],
      `No traced call needed more than ${edge.attempts} attempts. More are assumed, so that calls fail as rarely as in the traces.`,
    );
}

function policyOf(edge: Edge): Readonly<Record<string, Written>> {
  const { isExhausted, pauses } = edge;
  const attempts = attemptsOf(edge);
  const timeout = timeoutOf(edge);
  const [first, second] = pauses.map((each) => quantileOf(each, 0.5)) as [Duration, Duration];
  const backoff =
    second > 1.5 * first
      ? `exponential(${timeText(first, 2)}, factor=${Number((second / first).toPrecision(2))})`
      : `constant(${timeText(first, 2)})`;
  const retries = `${formatCount(edge.retries)} ${edge.retries === 1 ? 'retry' : 'retries'} seen`;
  return {
    timeout: timeout
      ? new Commented(timeText(timeout.time), `${formatCount(timeout.count, 'attempt')} ended at this time`)
      : undefined,
    attempts:
      attempts > 1
        ? new Commented(
            attempts,
            isExhausted ? retries : `${retries}; the limit is at least ${edge.attempts}`,
          )
        : undefined,
    backoff: first > 3 * MILLISECOND ? new Commented(backoff, 'from the median pauses') : undefined,
  };
}

/** Writes the client groups, and returns their arrival rate. */
function writeClients(
  draft: Draft,
  name: string,
  target: Service,
  entry: Entry,
  { sampling, topics }: System,
): number {
  const { arrivals, latencies, mix, edge, failed } = entry;
  const load = arrivalsOf(arrivals);
  const rate = (load?.rate ?? 1) * weightOf(entry);
  const remarks = load && [
    `${formatCount(arrivals.length, 'trace')} in ${formatDuration(load.time)}`,
    ...(load.pauses > 0 ? [`without ${formatCount(load.pauses, 'pause')}`] : []),
    ...(sampling === undefined ? [] : [`sampled at ${formatRatio(sampling)}`]),
    ...(load.variation > 1.5 ? ['burstier than Poisson arrivals'] : []),
  ];
  const shares = Array.from(
    mix,
    ([{ name }, count]) =>
      [name, Math.max(1, Math.round((1e4 * count) / (arrivals.length * weightOf(entry))))] as [
        string,
        number,
      ],
  );
  shares.sort((a, b) => b[1] - a[1])[0]![1] += 1e4 - sumOf(shares, ([, share]) => share);
  draft.set(['clients', name], {
    target: target.name,
    arrivals: new Commented(
      `${load?.spacing ?? 'poisson'}(${Number(rate.toPrecision(3))}/s)`,
      remarks?.join(', ') ?? 'assumed; one trace shows no rate',
    ),
    operations: Object.fromEntries(shares.map(([operation, share]) => [operation, `${share / 100}%`])),
    ...policyOf(edge),
    keys: topics.size === 0 ? undefined : new Commented('uniform(1000)', 'assumed; keys select partitions'),
    history: false,
  });
  guessAttempts(draft, ['clients', name], edge);
  const guess = (reason: string) => draft.guess(['clients', name, 'arrivals'], reason);
  if (load === undefined) guess('The traces show no rate.');
  else if (sampling === undefined)
    guess('The traces state no sampling rate, so they are assumed to be all requests.');
  if (load?.isSteady === false)
    guess('The load changed while the traces were recorded, and this rate is its mean.');
  if (latencies.length === 0) return rate;
  const mean = sumOf(latencies) / latencies.length;
  const p99 = quantileOf(latencies, 0.99);
  draft.preface.push(
    `At the root spans of ${target.name}, ${formatCount(failed)} of ${formatCount(arrivals.length, 'request')} failed. The others had a mean latency of ${formatDuration(mean)}, a median of ${formatDuration(quantileOf(latencies, 0.5))} and a p99 of ${formatDuration(p99)}.`,
  );
  return rate;
}
