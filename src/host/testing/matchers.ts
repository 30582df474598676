/**
 * Matchers for `expect.extend(matchers)`, for one run or several.
 *
 * If there was nothing to check, a matcher fails even when it is negated with `.not`.
 */

import { PreconditionFailure } from 'fast-check';
import { shrinkCandidates } from './arbitrary.js';
import { type EvaluatedExpectation, expectationOf, textsOf } from './evaluate.js';
import { explain, explainHolds } from './explain.js';
import type { Run } from './run.js';
import { decideExpectation } from './verdict.js';

/** The parts of vitest's matcher state that are used. */
interface State {
  readonly isNot: boolean;
  readonly utils: {
    readonly matcherHint: (name: string, received: string, expected: string) => string;
    readonly printReceived: (value: unknown) => string;
    readonly printExpected: (value: unknown) => string;
  };
}

interface Outcome {
  readonly pass: boolean;
  readonly message: () => string;
}

export interface ConvergeOptions {
  /** Time after the last fault, such as `2s`. */
  readonly within: string;
  /** The node group to check. By default, every group whose model reports its contents is checked. */
  readonly of?: string;
}

/** A predicate, as for vitest's own `toSatisfy`. */
type Predicate = (value: unknown) => boolean;

/** For `expect.extend(matchers)`. Each takes a {@link Run}, or several runs to be checked together. */
export const matchers = {
  /** Checks that all operations are linearizable. */
  toBeLinearizable(this: State, received: unknown, client?: string): Outcome {
    return verdictOn(received, client === undefined ? 'linearizable' : `linearizable(${client})`, this.isNot);
  },

  /** Checks any expectation of scenario files. The group is optional: `read-your-writes` applies to every client group. */
  toSatisfy(this: State, received: unknown, expectation: string | Predicate, message?: string): Outcome {
    if (typeof expectation === 'string') return verdictOn(received, expectation, this.isNot);
    return satisfies(this, received, expectation, message);
  },

  /** Checks that a metric is within its bound, as in `p99(app) < 50ms outside faults`. */
  toMeet(this: State, received: unknown, expectation: string): Outcome {
    return verdictOn(received, expectation, this.isNot);
  },

  /** Checks that all replicas have equal contents within the given time after the last fault. */
  toConverge(this: State, received: unknown, { within, of }: ConvergeOptions): Outcome {
    const subject = of === undefined ? '' : `(${of})`;
    return verdictOn(received, `converges${subject} within ${within}`, this.isNot);
  },
};

function verdictOn(received: unknown, expectation: string, isNot: boolean): Outcome {
  const runs = runsIn(received);
  const [first] = runs;
  const all = textsOf(expectation, first!).map((text) =>
    decideExpectation(runs, expectationOf(text, first!)),
  );
  const broken = all.find(({ finding }) => finding === 'broken');
  const undecided = all.find(({ finding }) => finding === 'undecided');
  // fast-check would take an empty run for a smaller case of the same failure, so it is told to skip the candidate.
  if (broken === undefined && undecided !== undefined && mayBeSkipped(undecided))
    throw Object.assign(new PreconditionFailure(), { message: explain(undecided) });
  if (!isNot) {
    const failing = broken ?? undecided;
    return { pass: failing === undefined, message: () => explain(failing!) };
  }
  // With `.not`, vitest fails the test if `pass` is true. An undecided expectation must fail too, so it counts as true.
  return { pass: broken === undefined, message: () => heldAgainst(all, undecided) };
}

/** The user's own arbitraries do not mark their candidates. Outside a property, a skipped case still fails its test. */
const mayBeSkipped = ({ runs: [run], evaluation }: EvaluatedExpectation): boolean =>
  shrinkCandidates.has(run!.record) ||
  (evaluation.checked === 0 && run!.scenario.clients.some(({ schedule }) => schedule !== undefined));

const heldAgainst = (
  all: readonly EvaluatedExpectation[],
  undecided: EvaluatedExpectation | undefined,
): string => (undecided === undefined ? all.map(explainHolds).join('\n\n') : explain(undecided));

/** Returns the runs that were passed to `expect`. Throws if the value is not a run or a list of runs. */
function runsIn(received: unknown): readonly Run[] {
  const list: readonly unknown[] = Array.isArray(received) ? received : [received];
  if (list.length > 0 && list.every(isRun)) return list;
  throw new TypeError('expected a run, or a list of runs, as returned by runScenario(…) or runScenarios(…)');
}

const isRun = (value: unknown): value is Run =>
  typeof value === 'object' && value !== null && 'record' in value && 'scenario' in value;

/** Reimplements vitest's built-in `toSatisfy`, which the matcher of the same name replaces. */
function satisfies({ utils }: State, received: unknown, predicate: Predicate, message?: string): Outcome {
  const pass = predicate(received);
  const { matcherHint, printExpected, printReceived } = utils;
  return {
    pass,
    message: () =>
      [
        matcherHint(pass ? '.not.toSatisfy' : '.toSatisfy', 'received', ''),
        '',
        `Expected value to ${pass ? 'not ' : ''}satisfy:`,
        message ?? printExpected(predicate),
        ...(pass ? [] : ['']),
        'Received:',
        printReceived(received),
      ].join('\n'),
  };
}
