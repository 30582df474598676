/** Parses, resolves and evaluates expectations, which are the conditions that a run must satisfy. */

import { type Evaluation, evaluation } from '../../analysis/check/evaluation.js';
import { evaluateWithFinalReads } from '../../analysis/check/final-reads.js';
import { evaluateWorkload } from '../../analysis/check/workload.js';
import { WHOLE_SYSTEM } from '../../analysis/cost.js';
import { formatQuantile } from '../../analysis/format.js';
import { quantileHint, quantileNamed } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import { andThen } from '../../language/arguments.js';
import {
  type Cursor,
  cursorOver,
  describe,
  type Expression,
  fail,
  isSign,
  ok,
  readExpression,
  show,
  type Token,
  tokenize,
} from '../../language/expression.js';
import { unknownKeyClass } from '../../language/keys/classes.js';
import { type CustomKeywordData, type Keyword, keywordOf, withKeyword } from '../../language/keyword.js';
import type { Outside } from '../../language/outside.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { type Group, type Groups, namesOf } from '../../sim/declared-groups.js';
import { progress, recovers } from './after-faults.js';
import { type Bound, evaluateBound } from './bound.js';
import { noCollapse, stable } from './collapse.js';
import { converges } from './converges.js';
import { cost } from './cost.js';
import { erasure } from './erasure.js';
import { eventually } from './eventually.js';
import { GROUP_METRICS, readGroupMetric } from './group-metrics.js';
import { HISTORY_EXPECTATIONS, linearizable } from './history-keywords.js';
import { holds } from './holds.js';
import { invariant } from './invariant.js';
import { ISOLATION_EXPECTATIONS } from './isolation.js';
import type { Evidence, ExpectationData, ExpectationKeyword, Misuse, Subject } from './keyword.js';
import { evaluateMeasured, type Measured, metricsIn } from './measured.js';
import { METRICS, metricOf } from './metrics.js';
import { nodeCount } from './nodes.js';
import { rpo, rto } from './objectives.js';
import { peakMemory, restarts } from './pods.js';
import { type Known, readBound, resolveBound } from './read-bound.js';
import { SCRIPT_EXPECTATIONS } from './script.js';
import { isOfSeries, joinEdge, readSeries, resolveSeries, SERIES_SHORT_FORMS, series } from './series.js';
import { staleness } from './staleness.js';
import { splitWindow, WINDOW_EXAMPLE } from './windowed.js';
import { WORKLOAD_STATISTICS } from './workload-statistics.js';
import { readWorstKey, type WorstKey, worstKey } from './worst-key.js';
import { inEvery } from './worst-window.js';

// biome-ignore lint/suspicious/noExplicitAny: each keyword has a different data type.
export type AnyExpectation = ExpectationKeyword<any>;

/** The built-in expectations, in the order in which the documentation lists them. */
const BUILT_IN = [
  linearizable,
  invariant,
  ...HISTORY_EXPECTATIONS,
  ...ISOLATION_EXPECTATIONS,
  ...SCRIPT_EXPECTATIONS,
  ...WORKLOAD_STATISTICS,
  staleness,
  erasure,
  progress,
  converges,
  eventually,
  recovers,
  noCollapse,
  stable,
  rpo,
  rto,
  nodeCount,
  peakMemory,
  restarts,
  cost,
  inEvery,
  worstKey,
  series,
] as const;
const EXPECTATION_KEYWORDS: readonly AnyExpectation[] = BUILT_IN;

type DataOf<W> = W extends ExpectationKeyword<infer C> ? C : never;
export type Expectation =
  | DataOf<(typeof BUILT_IN)[number]>
  | Bound
  | Measured
  | (CustomKeywordData<AnyExpectation> & { readonly text: string });

export const EXPECTATIONS: readonly Keyword[] = [
  ...EXPECTATION_KEYWORDS,
  ...METRICS.map(({ name, shown = name, about, example }) => ({ name: shown, about, example })),
  ...GROUP_METRICS,
  ...SERIES_SHORT_FORMS,
];

export function parseExpectation(text: string, { keywords }: Outside): Read<Expectation> {
  const own = (keywords.expectation ?? []) as readonly AnyExpectation[];
  const split = andThen(tokenize(text), (tokens) => splitWindow(joinEdge(tokens, text)));
  return andThen(split, ({ tokens, clause }) => {
    if (clause === undefined) return readTokens(tokens, own, { text: text.trim() });
    const { window, offset, end } = clause;
    return andThen(readTokens(tokens, own, { text: text.trim(), window }), (read): Read<Expectation> => {
      const plain = `${text.slice(0, offset).trim()}${text.slice(end).trimEnd()}`;
      if (isMetric(read))
        return ok({ kind: 'in every', text: read.text, inner: { ...read, text: plain }, window });
      // A bound on a maximum holds in every window if and only if it holds for the whole run.
      const [keyword, data] = keywordOf(EXPECTATION_KEYWORDS, read);
      if (keyword.metric?.(data).isMaximum) return ok(read);
      const hint = `${keyword.name} is checked over the whole run; "in every" applies only to a bound, as in ${WINDOW_EXAMPLE}`;
      return fail(clause, 'the end of the expectation', text.slice(offset, end), hint);
    });
  });
}

function readTokens(
  tokens: readonly Token[],
  own: readonly AnyExpectation[],
  whole: Pick<Subject, 'text' | 'window'>,
): Read<Expectation> {
  const rest = cursorOver(tokens);
  return andThen(readExpression(rest, 0), (head) => {
    const written = head.kind === 'call' ? head.name : show(head);
    const spec = [...EXPECTATION_KEYWORDS, ...own].find(({ name }) => name === written);
    const isAlone = head.kind === 'word' && spec?.isGroupOptional === true;
    const call = isAlone ? ({ kind: 'call', name: written, args: [], offset: head.offset } as const) : head;
    if (call.kind !== 'call') return unknownName(call, written, own);
    const quantile = quantileNamed(call.name);
    const hint = quantileHint(call.name);
    if (hint !== undefined && tokens.some(({ text }) => /^<=?$/.test(text)))
      return fail(call, 'a percentile of at least 1 in an upper bound', call.name, hint);
    if (isOfSeries(call))
      return andThen(
        readSeries(
          { ...call, name: quantile === undefined ? call.name : formatQuantile(quantile) },
          rest,
          whole,
        ),
        (bound) => andThen(endOf(rest), () => ok(bound)),
      );
    const metric = metricOf(call.name);
    const ofGroup = GROUP_METRICS.find(({ name }) => name === call.name);
    if ((spec ?? metric ?? ofGroup) === undefined) return unknownName(call, call.name, own);
    const alone = { call, of: WHOLE_SYSTEM, part: undefined, rest, ...whole };
    return andThen(isAlone ? ok<Subject>(alone) : subjectOf(call, rest, whole, own), (subject) => {
      const read: Read<Expectation> =
        spec === undefined
          ? ((ofGroup && readGroupMetric(ofGroup, subject)) ??
            readWorstKey(metric!, subject) ??
            readBound(metric!, subject))
          : andThen(spec.read(subject), (of: ExpectationData) =>
              ok({ ...withKeyword(EXPECTATION_KEYWORDS, spec, of), text: of.text } as Expectation),
            );
      return andThen(read, (expectation) => andThen(endOf(rest), () => ok(expectation)));
    });
  });
}

/** Reads the client or node group, and the operation or invariant after the dot. */
function subjectOf(
  call: Subject['call'],
  rest: Cursor,
  whole: Pick<Subject, 'text' | 'window'>,
  own: readonly AnyExpectation[],
): Read<Subject> {
  const [argument] = call.args;
  const example =
    [...EXPECTATIONS, ...own].find(({ name }) => name === call.name)?.example ?? `${call.name}(app)`;
  const hasTwo = own.some(({ name, hasSecondArgument }) => name === call.name && hasSecondArgument);
  const expected = `${hasTwo ? 'two arguments' : 'one argument'}, as in ${example}`;
  if (argument === undefined || call.args.length > (hasTwo ? 2 : 1)) return fail(call, expected, show(call));
  const { value, label, name } = argument;
  const words = value.kind === 'word' ? /^([^.]+)(?:\.(.+))?$/.exec(value.text) : null;
  if (words === null || label !== undefined || name !== undefined)
    return fail(argument, expected, show(call));
  return ok({ call, of: words[1]!, part: words[2], rest, ...whole });
}

function endOf(rest: Cursor): Read<Token> {
  const token = rest.next();
  if (token.kind === 'end') return ok(token);
  const compared = isSign(token, '<') || isSign(token, '>');
  const hint = compared
    ? 'this expectation takes no bound'
    : ['during', 'outside'].includes(token.text)
      ? 'it covers the whole run; a bound on clients, or on calls such as rate(api -> db), can name a period'
      : undefined;
  return fail(token, 'the end of the expectation', describe(token), hint);
}

function unknownName(at: Expression, name: string, own: readonly Keyword[]): Read<Expectation> {
  const known = [...[...EXPECTATIONS, ...own].map((each) => each.name), 'p50', 'p95', 'p99.9'];
  const expected =
    'an expectation such as linearizable(app), p99(app.write) < 50ms, availability(app) > 90% (see docs/reference/expectations.md)';
  const example = [...EXPECTATIONS, ...own].find((each) => each.name === name)?.example;
  return fail(at, expected, name, example ?? didYouMean(name, known));
}

/** Resolves the names in an expectation, or returns why it is not applicable to this scenario. */
export function resolveExpectation(read: Expectation, known: Known): Expectation | Misuse {
  if (read.kind === 'bound' || read.kind === 'measured') return resolveBound(read, known);
  if (read.kind === 'in every') {
    const inner = resolveBound(read.inner, known);
    return 'expected' in inner ? inner : { ...read, inner };
  }
  if (read.kind === 'series') return resolveSeries(read, known.groups);
  if (read.kind === 'worst-key') return resolveWorstKey(read, known);
  const [keyword, expectation] = keywordOf(EXPECTATION_KEYWORDS, read);
  const name = keyword.groupOf(expectation);
  if (name === WHOLE_SYSTEM) return read;
  const group = known.groups.get(name);
  if (group?.kind !== keyword.groups) return wrongGroup(name, group, keyword.groups, known.groups);
  const { keyClass } = expectation as ExpectationData;
  const unknown = keyClass === undefined ? undefined : unknownKeyClass(known.keyClasses, keyClass);
  if (unknown !== undefined) return { keyword: unknown.received, ...unknown };
  return keyword.misuse?.(expectation, group, known.groups) ?? read;
}

function resolveWorstKey(read: WorstKey, known: Known): WorstKey | Misuse {
  if (read.inner.kind === 'measured') return read;
  const { of, operation = of } = read.inner;
  const group = known.groups.get(of);
  const byKey = Object.entries(group?.model?.measures ?? {}).flatMap(([name, spec]) =>
    spec.byKey ? name : [],
  );
  if (group?.kind !== 'clients' && byKey.length === 0) return wrongGroup(of, group, 'clients', known.groups);
  const inner = resolveBound(read.inner, known);
  if ('expected' in inner) return inner;
  if (byKey.length > 0) {
    if (inner.kind === 'measured' && byKey.includes(inner.measure.split('.')[0]!)) return { ...read, inner };
    const hint = `such as p99(${of}.${byKey[0]}.worst-key)`;
    return { keyword: operation, expected: `a measure before worst-key: ${oneOf(byKey)}`, hint };
  }
  if (inner.kind === 'bound') return { ...read, inner };
  return { keyword: operation, expected: 'an operation or a key class before worst-key', hint: undefined };
}

function wrongGroup(name: string, group: Group | undefined, wanted: Group['kind'], groups: Groups): Misuse {
  const names = namesOf(groups, wanted);
  const what = wanted === 'nodes' ? 'a node group' : 'a client group';
  const hint =
    group === undefined
      ? didYouMean(name, names)
      : `${name} is a ${wanted === 'nodes' ? 'client' : 'node'} group`;
  return { keyword: name, expected: `${what}: ${oneOf(names)}`, hint };
}

/** Evaluates one expectation in one run. */
export function evaluate(expectation: Expectation, evidence: Evidence): Evaluation {
  const { aborted, stopped } = evidence.record;
  if (aborted !== undefined) return evaluation('inconclusive', 'not checked', 0, { reason: stopped });
  if (expectation.kind === 'bound') return evaluateBound(expectation, evidence.metrics);
  if (expectation.kind === 'measured')
    return evaluateMeasured(expectation, metricsIn(expectation, evidence.record.measures));
  const [keyword, spec] = keywordOf(EXPECTATION_KEYWORDS, expectation);
  const evaluated: Evaluation | undefined = evaluateKeyword(keyword, spec, evidence);
  if (evaluated?.verdict === undefined)
    throw new UsageError(`evaluate of the expectation ${keyword.name} must return an evaluation(…)`);
  if (evaluated.verdict !== 'pass') return evaluated;
  const isPerformance = keyword.isPerformance === true;
  const passed = {
    expectation,
    group: keyword.groupOf(spec),
    isPerformance,
    evaluation: evaluated,
    holdsWith: (value: number) => keyword.metric === undefined || holds(keyword.metric(spec), value),
  };
  const [doubted] = evidence.scenario.families.flatMap(({ doubts }) =>
    doubts.flatMap((doubt) => doubt(passed, evidence) ?? []),
  );
  return (isPerformance ? undefined : vacuous(evidence)) ?? doubted ?? evaluated;
}

function evaluateKeyword(keyword: AnyExpectation, spec: object, evidence: Evidence): Evaluation {
  const group = keyword.groupOf(spec);
  const evaluateOn = (record: Evidence['record']) => keyword.evaluate(spec, { ...evidence, record });
  const hasWorkload = evidence.scenario.clients.some(({ name, workload }) => name === group && workload);
  if (hasWorkload && keyword.summary === 'operations')
    return evaluateWorkload(group, evidence.record, evaluateOn);
  return keyword.finalReads
    ? evaluateWithFinalReads(keyword.finalReads, group, evidence.record, evaluateOn)
    : keyword.evaluate(spec, evidence);
}

/** A program whose writes always fail satisfies every check of its data. */
function vacuous({ record }: Evidence): Evaluation | undefined {
  const error = record.sqlErrors?.find(({ preventsWrites }) => preventsWrites);
  if (error === undefined) return undefined;
  // Faults can keep a program from creating its tables.
  const isExcused = error.isTableMissing && record.faults.length > 0;
  return evaluation('inconclusive', 'not checked', 0, {
    reason: `an error in SQL kept the programs from writing: ${error.text}`,
    ...(isExcused && { idle: 'nothing to check' }),
  });
}

/**
 * Whether the expectation is a bound on a metric. Bounds are evaluated on all runs together, and other expectations on
 * each run separately.
 */
export const isMetric = (expectation: Expectation): expectation is Bound | Measured =>
  expectation.kind === 'bound' || expectation.kind === 'measured';

/** Removes the clause `in every` from an expectation. Other expectations are returned unchanged. */
export const withoutWindow = (expectation: Expectation): Expectation =>
  expectation.kind === 'in every' ? expectation.inner : expectation;

/** The client or node group that the expectation refers to. */
export function groupOf(expectation: Expectation): string {
  if (expectation.kind === 'bound') return expectation.of;
  if (expectation.kind === 'measured') return expectation.group;
  const [keyword, spec] = keywordOf(EXPECTATION_KEYWORDS, expectation);
  return keyword.groupOf(spec);
}

/** Returns the keyword that defines an expectation and the expectation's parsed data, or `undefined` for a bound. */
export const keywordAndDataOf = (expectation: Expectation): readonly [AnyExpectation, object] | undefined =>
  isMetric(expectation) ? undefined : keywordOf(EXPECTATION_KEYWORDS, expectation);

/** Returns how to summarise the expectation when all runs pass, or `undefined` for a bound. */
export function summaryOf(expectation: Expectation): AnyExpectation['summary'] | undefined {
  return isMetric(expectation) ? undefined : keywordOf(EXPECTATION_KEYWORDS, expectation)[0].summary;
}

/** The node groups that must record version order or replica contents for this expectation. */
export function targetsOf(
  expectation: Expectation,
  need: 'orders' | 'contents',
  clients: readonly { readonly name: string; readonly target: string }[],
): readonly string[] {
  if (isMetric(expectation)) return [];
  const [keyword, spec] = keywordOf(EXPECTATION_KEYWORDS, expectation);
  if (!keyword.needs.includes(need)) return [];
  const name = keyword.groupOf(spec);
  return keyword.groups === 'nodes'
    ? [name]
    : clients.filter((each) => each.name === name).map(({ target }) => target);
}
