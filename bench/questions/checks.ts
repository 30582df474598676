/** Checks of the result of a command. Each returns what is wrong, so an empty list means that the answer is right. */
import type { DesignResult } from '../../src/analysis/results/design.js';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { Result } from '../../src/analysis/results/result.js';

export type Check<R> = (result: R) => readonly string[];
type Range = readonly [low: number, high: number];
type Verdict = Result['verdict'];

export const about = (value: number): Range => [0.9 * value, 1.1 * value];

const unless = (holds: boolean | undefined, problem: string) => (holds ? [] : [problem]);

export function within(
  name: string,
  value: number | null | undefined,
  [low, high]: Range,
): readonly string[] {
  if (typeof value !== 'number') return [`${name} is missing`];
  return unless(low <= value && value <= high, `${name} is ${Number(value.toPrecision(6))}`);
}

export const verdict =
  (expected: Verdict): Check<{ readonly verdict: Verdict }> =>
  (result) =>
    unless(result.verdict === expected, result.verdict.toUpperCase());

/** The expectation that begins with `name` has this verdict. The range is in the unit of its metric, such as ms. */
export const bound =
  (name: string, expected: Verdict, range?: Range): Check<Result> =>
  ({ expectations }) => {
    const found = expectations.find(({ text }) => text.startsWith(name));
    return [
      ...unless(found?.verdict === expected, `${name} does not ${expected}`),
      ...(range ? within(name, found?.metric?.value, range) : []),
    ];
  };

/** A confirmed remedy changes only this parameter, to the value if one is given. */
export const remedy =
  (path: string, value?: string): Check<Result> =>
  ({ advice = [] }) => {
    const single = advice.filter((each) => each.verdict === 'pass' && Object.keys(each.set).join() === path);
    return unless(
      single.some(({ set }) => value === undefined || set[path] === value),
      `no remedy ${path}${value === undefined ? '' : `=${value}`}`,
    );
  };

export const anyRemedy: Check<Result> = ({ advice = [] }) => unless(advice.length > 0, 'no remedy');

/** A search that was stopped has left the verdict, and perhaps its first remedy. */
export const searchEnds: Check<Result> = ({ diagnosis }) =>
  unless(diagnosis?.complete, 'the search does not end');

/** A backlog still grows at the end, or nearly all operations fail after the fault. */
export const noRecovery: Check<Result> = ({ steadiness, phases }) => {
  const errors = phases?.rows.find(({ source, statistic }) => source === 'client' && statistic === 'errors');
  const after = phases?.columns.at(-1)?.kind === 'after' ? errors?.values.at(-1)?.value : undefined;
  return unless(steadiness.kind === 'growing' || (after ?? 0) > 0.9, 'no lasting failure is shown');
};

/** The range overlaps the interval from the recommended load to the next load that fails. */
export const limitOverlaps =
  ([low, high]: Range): Check<LimitResult> =>
  ({ load, answer, variants: steps }) => {
    const held = load?.held;
    if (!held || !answer) return ['no interval'];
    const above = steps.filter((step) => step.verdict === 'fail' && step.number > answer.number);
    const failing = (held * Math.min(...above.map(({ number }) => number))) / answer.number;
    return unless(
      above.length > 0 && held <= high && failing >= low,
      `the interval is ${held.toFixed(1)} to ${failing.toFixed(1)}`,
    );
  };

export const bottleneck =
  (group: string, resource?: string): Check<LimitResult> =>
  ({ bottleneck: parts = [] }) =>
    unless(
      parts.length > 0 &&
        parts.every((each) => each.group === group && (resource === undefined || each.resource === resource)),
      `the bottleneck is ${parts.map(({ subject }) => subject).join(' and ') || 'missing'}`,
    );

/** The design passes, its limit passes the checks, and the document is complete. */
export const design =
  (...checks: readonly Check<LimitResult>[]): Check<DesignResult> =>
  ({ run, limit, missing }) => [
    ...verdict('pass')(run),
    ...(limit ? checks.flatMap((check) => check(limit)) : ['no limit']),
    ...unless(missing.length === 0, 'the document is incomplete'),
  ];

/**
 * In the minimal case, a read returns the value of a write that is not acknowledged, and the last read of that key does
 * not. The result has these operations only as the text of its steps.
 */
export const partialWriteIsUnread: Check<HuntResult> = ({ failures }) => {
  const steps = (failures[0]?.minimal?.chain ?? []).map(({ text }) => text).join('\n');
  const reads = [...steps.matchAll(/read key (\w+) returns (\d+|null)/g)];
  const last = reads.pop();
  const isShown = reads.some(
    ([, key, value]) =>
      key === last![1] &&
      value !== 'null' &&
      value !== last![2] &&
      !steps.slice(0, last!.index).includes(`write ${value} to key ${key} returns ok`),
  );
  return unless(isShown, 'no partial write is read and then not read');
};
