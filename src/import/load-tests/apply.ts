/** Writes load test results into a draft. They supply the arrivals and, if there are no traces, a service. */
import { formatCount, formatRate } from '../../analysis/format.js';
import { listed } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import { durationNotation } from '../../language/quantity-format.js';
import { Commented, type Draft } from '../draft.js';
import { timeText } from '../fit.js';
import type { Found, Measurement } from '../found.js';
import { addEntry, hasTraces } from '../placeholder.js';
import { NO_BYTES, PAYLOADS } from '../sizes.js';
import { fitHistogram } from './histogram-fit.js';
import { latencyText } from './latencies.js';

const rounded = (value: number): number => Number(value.toPrecision(3));
const nameOf = ({ source, tool }: Measurement): string => `${source.split(/[\\/]/).at(-1)} (${tool})`;

/** The longest latency that a load test shows. */
export const slowestOf = ({ sample, mean = 0 }: Measurement): Duration => sample?.at(-1) ?? mean;

/** Returns the measurement that was used, if there is any. */
export function applyLoadTests(draft: Draft, found: Found): Measurement | undefined {
  const { measurements } = found;
  if (measurements.length === 0) return undefined;
  draft.preface.push(...measurements.map(described));
  // Prefer the lowest steady load, because its latencies include the least queueing.
  const load = ({ rate }: Measurement) => rounded(rate ?? Number.MAX_SAFE_INTEGER);
  const varies = ({ profile }: Measurement) => Number(profile !== undefined);
  const [lowest] = measurements.toSorted(
    (a, b) => varies(a) - varies(b) || load(a) - load(b) || b.quantiles.length - a.quantiles.length,
  );
  if (draft.keys(['nodes']).length === 0 && !hasTraces(found))
    addEntry(draft, { name: 'service', doubt: undefined });
  if (!hasTraces(found)) addService(draft, String(draft.get(['clients', 'users', 'target'])), lowest!);
  if (lowest!.rate !== undefined) setArrivals(draft, lowest!, lowest!.rate);
  const others = measurements.filter((each) => each !== lowest).map(nameOf);
  if (others.length > 0)
    found.warnings.push(
      `Only ${nameOf(lowest!)} is used, and not ${listed(others, 3, 'or')}. Use foretell calibrate to compare with other loads.`,
    );
  return lowest;
}

function described(measurement: Measurement): string {
  const { requests, rate, failed, includesFailures } = measurement;
  const load = rate === undefined ? '' : ` at ${formatRate(rate)}`;
  const failures = failed ? `, of which ${formatCount(failed)} failed` : '';
  const included = failed && includesFailures ? ', including the failures' : '';
  return `Measured in ${nameOf(measurement)}: ${formatCount(requests, 'request')}${load}${failures}; ${latencyText(measurement)}${included}.`;
}

function addService(draft: Draft, name: string, measurement: Measurement): void {
  const { requests, failed = 0, quantiles, sample, mean, sizes = {} } = measurement;
  for (const key of PAYLOADS)
    if ((sizes[key] ?? NO_BYTES) !== NO_BYTES)
      draft.set(
        ['clients', 'users', key],
        sizes[key],
        'measured; it takes time only if you state a bandwidth',
      );
  if (sample === undefined && mean === undefined) return;
  if (slowestOf(measurement) === 0)
    throw new UsageError(
      `the scenario would have no work, because every latency in ${nameOf(measurement)} is 0`,
    );
  const time = sample === undefined ? `exponential(${timeText(mean!)})` : fitHistogram(sample);
  const wait = new Commented(
    requests > 1 ? `wait measured(${time}, n=${requests})` : `wait ${time}`,
    'the whole latency, with any waiting at the measured load',
  );
  const fail = failed > 0 ? [`fail ${rounded((100 * failed) / requests)}% of ${requests}`] : [];
  draft.set(['nodes', name, 'params', 'operations'], [wait, ...fail]);
  if (sample === undefined || (measurement.isSummary && quantiles.length < 2))
    draft.guess(
      ['nodes', name, 'params', 'operations', '0'],
      `${nameOf(measurement)} has too few percentiles to show the tail of the latency, so an exponential one is assumed.`,
    );
  if (measurement.profile !== undefined)
    draft.guess(
      ['nodes', name, 'params', 'operations', '0'],
      `The load of ${nameOf(measurement)} was not steady, so this latency mixes all of its loads.`,
    );
  if (failed > 0)
    draft.guess(
      ['nodes', name, 'params', 'operations', '1'],
      `Requests are assumed to fail by chance, and as often at any load as in the whole of ${nameOf(measurement)}.`,
    );
  draft.set(['network', 'latency'], '0s', 'the measured latency includes the network');
  const path = `nodes.${name}.params.threads`;
  if (draft.get(path.split('.')) === undefined)
    draft.unknown.set(path, {
      what: `the requests that each node of ${name} can serve at once`,
      option: `--threads ${name}=N`,
    });
  draft.preface.push(
    `A load test does not show what happens inside the system, so ${name} only reproduces the measured latency.`,
  );
}

/**
 * By Little's law, a service with fewer threads than requests in progress could not have served the measured rate. The bound
 * is for each node, so it needs their final number, which an autoscaler leaves open.
 */
export function boundThreads(draft: Draft, { rate = 0, mean = 0 }: Measurement): void {
  const [name = '', ...others] = draft.keys(['nodes']);
  const path = `nodes.${name}.params.threads`;
  const threads = draft.unknown.get(path);
  const atLeast = Math.ceil((rate * mean) / SECOND / Number(draft.get(['nodes', name, 'count']) ?? 1));
  if (threads !== undefined && others.length === 0 && atLeast > 1)
    draft.unknown.set(path, { ...threads, atLeast });
}

/** Sets the arrivals. If there are several client groups, each keeps its share of the load. */
function setArrivals(draft: Draft, measurement: Measurement, rate: number): void {
  const { spacing, closed, profile, isSummary } = measurement;
  const groups = draft.keys(['clients']).map((name) => {
    const [, kind = 'poisson', own = 1] =
      /^(poisson|constant)\(\D*([\d.]+)\/s/.exec(String(draft.get(['clients', name, 'arrivals']))) ?? [];
    return { path: ['clients', name], kind, rate: Number(own) };
  });
  const total = groups.reduce((sum, group) => sum + group.rate, 0);
  const from = nameOf(measurement);
  for (const { path, kind, rate: own } of groups) {
    if (closed !== undefined) {
      draft.set([...path, 'count'], Math.max(1, Math.round((closed.clients * own) / total)));
      const think = durationNotation(Math.round(rounded(closed.think)));
      draft.set([...path, 'arrivals'], `closed(think=${think})`, `a closed loop, as in ${from}`);
      continue;
    }
    if (profile !== undefined) {
      const points = profile.map(
        (each) => `${rounded(each.seconds)}s ${rounded((each.rate * own) / total)}/s`,
      );
      draft.set([...path, 'arrivals'], `profile(${points.join(', ')})`, `the changing load of ${from}`);
      draft.set(['duration'], `${rounded(profile.at(-1)!.seconds)}s`);
      draft.set(['warmUp'], '0s');
      draft.set(['continue'], false, 'the load test ended here');
      if (isSummary)
        draft.guess(
          [...path, 'arrivals'],
          `The course of the ramp is inferred from the range of the users in ${from}.`,
        );
      continue;
    }
    const comment = {
      constant: `evenly spaced, as in ${from}; for independent users, use poisson(…), which increases waiting`,
      poisson: `the rate and the random spacing of ${from}`,
      assumed: `the rate of ${from}; the spacing is assumed`,
    }[spacing ?? 'assumed'];
    draft.set([...path, 'arrivals'], `${spacing ?? kind}(${rounded((rate * own) / total)}/s)`, comment);
    if (isSummary)
      draft.guess([...path, 'arrivals'], `${from} holds only a mean rate, which is assumed to be steady.`);
  }
}
