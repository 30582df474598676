/**
 * Parses bounds on the time series of a run. `series-value.ts` evaluates them.
 *
 *     series(OF, NAME, STATISTIC)      any series, by the columns of series.csv
 *     STATISTIC(CALLER -> CALLEE)      short for series(CALLER -> CALLEE, calls, STATISTIC)
 *     rate(GROUP), amplification(GROUP)
 */
import { edgeName, formatQuantile } from '../../analysis/format.js';
import { FLOW_NAMES } from '../../analysis/record/series.js';
import { invariant } from '../../kernel/invariant.js';
import { andThen, type Call, numberOf, quantityOf } from '../../language/arguments.js';
import {
  type Cursor,
  describe,
  type Expression,
  fail,
  isSign,
  ok,
  readExpression,
  show,
  type Token,
} from '../../language/expression.js';
import type { Keyword } from '../../language/keyword.js';
import { readMemory } from '../../language/pod-quantity.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { type Groups, namesOf } from '../../sim/declared-groups.js';
import { type ExpectationKeyword, type Misuse, type Subject, withoutBound } from './keyword.js';
import { metricOf } from './metrics.js';
import { readDuring } from './read-bound.js';
import { evaluateSeries, type SeriesBound } from './series-value.js';

type Unit = SeriesBound['unit'];
/** A series. Its unit is known only for the short forms. */
type Selection = Pick<SeriesBound, 'of' | 'name' | 'statistic'> & { readonly unit?: Unit };

export const series: ExpectationKeyword<SeriesBound> = {
  name: 'series',
  about:
    'Any series of `series.csv`, selected by its columns `of`, `name` and `statistic`. Quote a name that contains a space. The bound applies to the mean of the runs’ values, or to nine runs of ten for a maximum or a worst window. With "during faults" or "outside faults", the value of a run is that of its worst such period. Hunts ignore this expectation.',
  example: 'series(server, nodes, idle) < 1',
  groups: 'nodes',
  allowsBulkCalls: true,
  read: () => invariant(false, 'readSeries reads all forms of this bound') as never,
  groupOf: ({ of }) => groupsIn(of)[0]!,
  evaluate: evaluateSeries,
  metric: ({ text, unit, comparison, bound, window, statistic }) => ({
    name: withoutBound(text).replace(/in\s+every/, 'in the worst'),
    unit,
    comparison,
    bound,
    isMaximum: window !== undefined || statistic.endsWith('max'),
  }),
  summary: 'the longest',
  needs: [],
  isPerformance: true,
};

export const SERIES_SHORT_FORMS: readonly Keyword[] = [
  {
    name: 'rate',
    about:
      'The attempts per second that are sent on an edge, which leads from a calling group to a called group. Those that a breaker or a limit refuses do not count. `rate(db)` counts what arrives from all other groups, even if a fault rejects it. An edge also has percentiles, `mean`, `max`, `error-rate`, `degraded`, `throughput`, `call-rate` and `failed-attempts`, as in `p99(app -> db) < 50ms`. A call that needs the caller’s fallback counts as an error of the edge. One-way requests, such as the deliveries of a queue, have only a rate; their outcomes are in `series(CONSUMER, jobs, errors)`. All are short forms of `series`.',
    example: 'rate(app -> db) < 500/s',
  },
  {
    name: 'attempts',
    about: 'The attempts per call on an edge, including retries and hedges. It is a short form of `series`.',
    example: 'attempts(app -> db) < 2',
  },
  {
    name: 'amplification',
    about:
      'The requests that reach a node group, divided by the operations of all clients. It is a short form of `series`.',
    example: 'amplification(db) < 3',
  },
];

/** The statistics that have a short form. `p99` stands for all percentiles. */
const OF_EDGES = new Map<string, Unit>([
  ['rate', 'rate'],
  ['attempts', 'count'],
  ['error-rate', 'ratio'],
  ['p99', 'duration'],
  ['mean', 'duration'],
  ['max', 'duration'],
  ['throughput', 'rate'],
  ['call-rate', 'rate'],
  ['failed-attempts', 'ratio'],
  ['degraded', 'ratio'],
]);
const OF_GROUPS = new Map<string, Unit>([
  ['rate', 'rate'],
  ['amplification', 'count'],
]);
const REQUESTS = 'requests';
const ARROW = edgeName({ from: '', to: '' });
const LEADING_EDGE = /^([^(]*\(\s*)([\w.-]+?)\s*(?:->|→)\s*([\w.-]+)/;

/** The two ends of an edge, or the group of a part such as `users.read`. */
export const groupsIn = (of: string): string[] => (of.includes(ARROW) ? of.split(ARROW) : of.split('.', 1));

/** Makes one word of a first argument such as `api -> db`. */
export function joinEdge(tokens: readonly Token[], text: string): readonly Token[] {
  const [whole, before = '', from = '', to = ''] = LEADING_EDGE.exec(text) ?? [];
  if (whole === undefined) return tokens;
  return [
    ...tokens.filter(({ offset }) => offset < before.length),
    { kind: 'word', text: edgeName({ from, to }), offset: before.length },
    ...tokens.filter(({ offset }) => offset >= whole.length),
  ];
}

const isOfEdge = ({ args: [first] }: Call): boolean =>
  first?.value.kind === 'word' && first.value.text.includes(ARROW);

export const isOfSeries = (call: Call): boolean =>
  isOfEdge(call) || [series, ...SERIES_SHORT_FORMS].some(({ name }) => name === call.name);

export function readSeries(
  call: Call,
  rest: Cursor,
  whole: Pick<Subject, 'text' | 'window'>,
): Read<SeriesBound> {
  const selection = readSelection(call);
  if (!selection.ok) return selection;
  const sign = rest.next();
  const comparison = (['<', '<=', '>', '>='] as const).find((each) => isSign(sign, each));
  if (comparison === undefined) return fail(sign, 'a comparison: <, <=, > or >=', describe(sign));
  const limit = andThen(readExpression(rest, 0), (written) => readLimit(written, selection.value.unit));
  if (!limit.ok) return limit;
  const clause = rest.peek();
  const metric = metricOf(selection.value.statistic);
  const percentile = metric?.kind === 'quantile' && {
    quantile: metric.quantile,
    statistic: formatQuantile(metric.quantile),
  };
  return andThen(
    readDuring(rest),
    (during): Read<SeriesBound> =>
      during !== 'always' && whole.window !== undefined
        ? fail(clause, `either "in every" or "${during}" in a bound on a series`, 'both')
        : ok({
            kind: 'series',
            ...whole,
            ...selection.value,
            ...percentile,
            ...limit.value,
            comparison,
            during,
          }),
  );
}

function readSelection(call: Call): Read<Selection> {
  const words = call.args.map(({ name, label, value }) =>
    !name && !label && 'text' in value ? value.text : '',
  );
  const [of = '', name = '', statistic = ''] = words;
  const isLong = call.name === series.name;
  if (words.length !== (isLong ? 3 : 1) || words.includes(''))
    return fail(call, isLong ? `three arguments, as in ${series.example}` : 'one group or edge', show(call));
  if (isLong) return ok({ of, name, statistic });
  if (!isOfEdge(call)) {
    const unit = OF_GROUPS.get(call.name);
    if (unit !== undefined) return ok({ of, name: REQUESTS, statistic: call.name, unit });
    return fail(call.args[0]!, `an edge, as in ${call.name}(CALLER -> CALLEE)`, of);
  }
  const metric = metricOf(call.name);
  const unit = OF_EDGES.get(metric?.kind === 'quantile' ? 'p99' : call.name);
  const known = [...OF_EDGES.keys()];
  return unit === undefined
    ? fail(call, `a statistic of an edge: ${known.join(', ')}`, show(call), didYouMean(call.name, known))
    : ok({ of, name: FLOW_NAMES.edge, statistic: metric?.kind === 'errors' ? 'errors' : call.name, unit });
}

/** Without a known unit, the notation of the bound decides it. */
function readLimit(limit: Expression, known: Unit | undefined): Read<Pick<SeriesBound, 'unit' | 'bound'>> {
  const readAs = (unit: Unit) =>
    andThen(
      unit === 'count'
        ? numberOf(limit, 'a number', -1)
        : unit === 'memory'
          ? readMemory(show(limit))
          : quantityOf(limit, unit),
      (bound) => ok({ unit, bound }),
    );
  if (known !== undefined) return readAs(known);
  const read = (['count', 'ratio', 'duration', 'rate', 'memory'] as const)
    .map(readAs)
    .find((each) => each.ok);
  return read ?? fail(limit, 'a bound such as 3, 1%, 50ms, 10/s or 400Mi', show(limit));
}

/** Checks the groups. Only a run shows which series they have. */
export function resolveSeries(read: SeriesBound, groups: Groups): SeriesBound | Misuse {
  const isOfRequests = read.name === REQUESTS;
  if (isOfRequests && read.statistic === 'rate' && groups.get(series.groupOf(read))?.kind === 'clients')
    return { ...read, name: FLOW_NAMES.client };
  const names = namesOf(groups, isOfRequests ? 'nodes' : undefined);
  const unknown = (isOfRequests ? [read.of] : groupsIn(read.of)).find((name) => !names.includes(name));
  if (unknown === undefined) return read;
  const expected = `${isOfRequests ? 'a node group' : 'a group'}: ${oneOf(names)}`;
  return { keyword: unknown, expected, hint: didYouMean(unknown, names) };
}
