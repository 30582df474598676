/** Builds operations for tests from times in milliseconds, and generates random operations for property tests. */
import * as fc from 'fast-check';
import type { Operation, Outcome } from '../../src/analysis/history/history.js';

export const MS = 1_000_000;

export interface Brief {
  readonly f?: string;
  readonly at: number;
  readonly invokedAt?: number;
  readonly took?: number;
  readonly outcome?: Outcome;
  readonly no?: true;
  readonly degraded?: true;
  readonly error?: string;
  readonly code?: Operation['code'];
  /** The node that responded. */
  readonly node?: string;
  /** Whether the operation was still in progress when the run ended. */
  readonly open?: boolean;
}

/** Builds an operation from times in ms. `at` is its intended start. */
export function operation(brief: Brief, id = 0): Operation {
  const outcome = brief.open ? 'info' : (brief.outcome ?? 'ok');
  const completed = brief.open ? undefined : Math.round((brief.at + (brief.took ?? 1)) * MS);
  return {
    id,
    process: 0,
    f: brief.f ?? 'read',
    key: 'x',
    input: null,
    output: null,
    outcome,
    start: 2 * id,
    end: outcome === 'info' ? Infinity : 2 * id + 1,
    intendedAt: Math.round(brief.at * MS),
    invokedAt: Math.round((brief.invokedAt ?? brief.at) * MS),
    completedAt: completed,
    ...(brief.no && { no: true }),
    ...(brief.degraded && { degraded: true }),
    ...(brief.error !== undefined && { error: brief.error }),
    ...(brief.code !== undefined && { code: brief.code }),
    ...(brief.node !== undefined && { node: brief.node }),
  };
}

/** Generates up to 60 operations that start between 0 and `untilMs`. */
export const operations = (untilMs: number): fc.Arbitrary<Operation[]> =>
  fc
    .array(
      fc.record({
        f: fc.constantFrom('read', 'write'),
        at: fc.double({ min: 0, max: untilMs, noNaN: true }),
        took: fc.double({ min: 0, max: untilMs / 4, noNaN: true }),
        outcome: fc.constantFrom<Outcome>('ok', 'ok', 'ok', 'fail', 'info'),
      }),
      { maxLength: 60 },
    )
    .map((list) => list.map(operation));
