/** Generates arbitrary valid steps for a service that can call a group `db`. */
import * as fc from 'fast-check';
import type { Distribution } from '../../src/language/distributions/index.js';
import type { Step } from '../../src/sim/steps/index.js';

export const name = fc.stringMatching(/^[a-z][a-z0-9_-]{0,7}$/).filter((name) => name !== 'other');

/** An `if` branches on the preceding call. */
const afterCall = ([kind, steps]: readonly [string, readonly Step[]]) =>
  ({
    kind: 'in order',
    steps: [
      { kind: 'call', group: 'db', f: undefined },
      { kind, steps },
    ],
  }) as Step;

const callee = { group: fc.constant('db'), f: fc.option(name, { nil: undefined }) };

export const stepsOf = (
  distribution: fc.Arbitrary<Distribution>,
  share: fc.Arbitrary<number>,
): fc.Arbitrary<readonly Step[]> =>
  fc.letrec<{ all: readonly Step[]; one: Step }>((tie) => {
    const of = (kind: string, more: Readonly<Record<string, fc.Arbitrary<unknown>>> = {}) =>
      fc.record({ kind: fc.constant(kind), ...more }, { noNullPrototype: true }) as fc.Arbitrary<Step>;
    const inner = { steps: tie('all') };
    return {
      all: fc.array(tie('one'), { maxLength: 3 }),
      one: fc.oneof(
        { depthSize: 'small', withCrossShrink: true },
        of('respond'),
        of('fail', { share }),
        of('compute', { time: distribution }),
        of('wait', { time: distribution }),
        ...['call', 'call every'].map((kind) => of(kind, callee)),
        of('parallel', {
          steps: inner.steps.map((steps) =>
            (steps as unknown[]).length > 0 ? steps : [{ kind: 'respond' }],
          ),
        }),
        of('parallel', { limit: fc.integer({ min: 1, max: 5 }), steps: fc.tuple(tie('one'), tie('one')) }),
        of('in order', inner),
        fc.tuple(fc.constantFrom('if failed', 'if no', 'if missing'), tie('all')).map(afterCall),
        of('batch', {
          size: fc.integer({ min: 1, max: 1000 }),
          wait: fc.constantFrom(0, 5e6, Infinity),
          concurrency: fc.constantFrom(1, 4, Infinity),
          restartWait: fc.boolean(),
          steps: fc.tuple(
            of('compute', { time: distribution, perItem: fc.constant({ kind: 'constant', value: 500 }) }),
          ),
        }),
        of('repeat', { times: fc.integer({ min: 1, max: 1e6 }), ...inner }),
        fc
          .tuple(fc.constantFrom({ steps: 1 }, { share: 0.25 }), tie('one'))
          .map(([need, one]): Step => ({ kind: 'first', need, steps: [one] }) as Step),
        fc.array(tie('all'), { minLength: 1, maxLength: 3 }).map((ways): Step => {
          const shares = [0.5, 0.25, 0.25];
          return {
            kind: 'by chance',
            ways: ways.map((way, i) => ({ share: shares[i], steps: way })),
          } as Step;
        }),
      ),
    };
  }).all;
