/** Maelstrom's statistics of a client group with a `workload`. Each is computed for one run, including its final reads. */
import { checkCounting } from '../../analysis/check/counting.js';
import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { formatCount, formatDuration, formatNumber, formatRatio } from '../../analysis/format.js';
import { hasResponse } from '../../analysis/history/history.js';
import type { WorkloadValue } from '../../analysis/results/hunt.js';
import { type ClientRecord, type RunRecord, untilFinalReads } from '../../analysis/run-record.js';
import { cached } from '../../kernel/cached.js';
import { MILLISECOND } from '../../kernel/time.js';
import { andThen, numberOf, quantityOf } from '../../language/arguments.js';
import { describe, fail, isSign, ok, readExpression } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { WORKLOAD_NAMES, WORKLOADS, type WorkloadName } from '../../sim/workload/maelstrom/index.js';
import { withoutOwnHistory } from './client-keywords.js';
import { type Compared, holds } from './holds.js';
import { type ExpectationData, type ExpectationKeyword, type Subject, withoutBound } from './keyword.js';

export interface WorkloadStatistic extends ExpectationData, Compared {
  readonly kind: 'messages-per-op' | 'stable-latency' | 'ok-fraction';
  readonly client: string;
  readonly part: string | undefined;
}

interface Statistic {
  readonly name: WorkloadStatistic['kind'];
  readonly about: string;
  readonly example: string;
  readonly unit: 'count' | 'duration' | 'ratio';
  /** The words that may follow the group. */
  readonly parts: readonly string[];
  readonly workloads: readonly WorkloadName[];
  /** Whether hunts ignore it. */
  readonly isPerformance: boolean;
  /** The value with the size of its population, or `undefined` if that is empty. */
  measure(record: ClientRecord, part: string | undefined): readonly [number, number] | undefined;
}

const FORMATS = { count: formatNumber, duration: formatDuration, ratio: formatRatio };

const recordOf = (client: string, record: Pick<RunRecord, 'clients' | 'afterFinalReads'>): ClientRecord =>
  untilFinalReads(record).clients.find(({ name }) => name === client)!;

const keywordOf = (own: Statistic): ExpectationKeyword<WorkloadStatistic> => ({
  name: own.name,
  about: own.about,
  example: own.example,
  groups: 'clients',
  groupOf: ({ client }) => client,
  read: (subject) => read(own, subject),
  misuse: (_, group) =>
    own.workloads.some((name) => name === group.workload)
      ? withoutOwnHistory(group)
      : {
          keyword: group.name,
          expected: `clients with the workload ${oneOf(own.workloads)}`,
          hint: undefined,
        },
  evaluate(expectation, { record }): Evaluation {
    const { client, part } = expectation;
    const measured = own.measure(recordOf(client, record), part);
    if (measured === undefined) return nothingChecked(`${client} has no ${own.name} in this run`);
    const [value, checked] = measured;
    const observed = value === Infinity ? 'never' : FORMATS[own.unit](value);
    const reason = `observed ${observed} for ${formatCount(checked, 'operation')}`;
    return holds(expectation, value)
      ? evaluation('pass', observed, checked, { value })
      : evaluation('fail', observed, checked, { value, reason });
  },
  metric: ({ text, comparison, bound, part }) => ({
    name: withoutBound(text),
    unit: own.unit,
    comparison,
    bound,
    isMaximum: !own.isPerformance || part === 'max',
  }),
  summary: 'the longest',
  needs: [],
  ...(own.isPerformance && { isPerformance: true }),
});

function read({ name, example, unit, parts }: Statistic, subject: Subject): Read<WorkloadStatistic> {
  const { call, of: client, part, rest, text } = subject;
  if (part !== undefined && !parts.includes(part)) {
    const expected = `a client group${parts.length > 0 ? `, alone or with ${oneOf(parts)}` : ''}, as in ${example}`;
    return fail(call.args[0]!, expected, `${client}.${part}`, didYouMean(part, parts));
  }
  const sign = rest.next();
  const comparison = (['<', '<=', '>', '>='] as const).find((each) => isSign(sign, each));
  if (comparison === undefined)
    return fail(sign, `a comparison and a bound, as in ${example}`, describe(sign));
  return andThen(readExpression(rest, 0), (limit) =>
    andThen(
      unit === 'count' ? numberOf(limit, 'a number of messages', -1) : quantityOf(limit, unit),
      (bound) => ok({ kind: name, text, client, part, comparison, bound }),
    ),
  );
}

const asSet = cached((operations: ClientRecord['operations']) => checkCounting(operations, 'set-full'));

/** The keys of the map of `set-full`. */
const QUANTILES: Readonly<Record<string, string>> = { p95: '0.95', p99: '0.99', max: '1' };

const STATISTICS: readonly Statistic[] = [
  {
    name: 'messages-per-op',
    about:
      'For clients with a `workload`: all messages of the run, divided by all operations, including reads. With `app.servers`, only the messages between nodes and services count. As in Maelstrom, the recovery before the final reads counts too.',
    example: 'messages-per-op(app.servers) < 30',
    unit: 'count',
    parts: ['servers'],
    workloads: WORKLOAD_NAMES,
    isPerformance: true,
    measure({ operations: { length }, messages }, part) {
      const { clients, servers } = messages!;
      return length === 0 ? undefined : [(servers + (part === undefined ? clients : 0)) / length, length];
    },
  },
  {
    name: 'stable-latency',
    about:
      'For the workloads broadcast and g-set: the median time from the acknowledgement of an element to the last read that lacks it, as in Maelstrom. `app.p95`, `app.p99` and `app.max` select other statistics. A lost element violates every upper bound.',
    example: 'stable-latency(app.max) < 600ms',
    unit: 'duration',
    parts: Object.keys(QUANTILES),
    workloads: WORKLOAD_NAMES.filter((name) => WORKLOADS[name].check === 'set-full'),
    isPerformance: true,
    measure({ operations }, part) {
      const { map, checked } = asSet(operations);
      const latencies = map['stable-latencies'] as Readonly<Record<string, number>>;
      if (checked === 0) return undefined;
      return [
        map['lost-count'] === 0 ? latencies[QUANTILES[part!] ?? '0.5']! * MILLISECOND : Infinity,
        checked,
      ];
    },
  },
  {
    name: 'ok-fraction',
    about:
      'For clients with a `workload`: the share of the operations that get an answer, as Maelstrom’s --availability demands it. Unlike `availability`, the bound must hold in every run, and hunts check it.',
    example: 'ok-fraction(app) >= 100%',
    unit: 'ratio',
    parts: [],
    workloads: WORKLOAD_NAMES,
    isPerformance: false,
    measure: ({ operations, operations: { length } }) =>
      length === 0 ? undefined : [operations.filter(hasResponse).length / length, length],
  },
];

export const WORKLOAD_STATISTICS = STATISTICS.map(keywordOf);

/** The statistics of a client group in one run. The list is empty unless the group has a workload. */
export const statisticsOf = ({ name: client, workload }: ClientGroup, record: RunRecord): WorkloadValue[] =>
  STATISTICS.filter(({ workloads }) => workloads.some((each) => each === workload)).flatMap(
    ({ name, parts, unit, measure }) =>
      [undefined, ...parts].flatMap((part) => {
        const [value = Infinity] = measure(recordOf(client, record), part) ?? [];
        const subject = part === undefined ? client : `${client}.${part}`;
        return value === Infinity ? [] : { name: `${name}(${subject})`, value, text: FORMATS[unit](value) };
      }),
  );
