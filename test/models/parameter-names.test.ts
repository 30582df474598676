/** A parameter name has one kind and one meaning in all built-in models. */
import { expect, test } from 'vitest';
import { count, delay, delays, duration } from '../../src/model/index.js';
import type { ParamSpec } from '../../src/model/params.js';
import { models } from '../support/queues.js';

type Described = { readonly name: string; readonly params: Readonly<Record<string, ParamSpec>> };

const ASPECTS = {
  // `delays` is a `delay` that can also be set per operation.
  kind: ({ kind }: ParamSpec) => (kind === 'delays' ? 'delay' : kind),
  description: ({ doc }: ParamSpec) => doc.split(/\.(?: |$)/)[0]!,
};

/** Lists each parameter that differs from the first parameter of that name. */
function conflictsIn(all: readonly Described[]): readonly string[] {
  const first = new Map<string, { model: string; spec: ParamSpec }>();
  return all.flatMap(({ name: model, params }) =>
    Object.entries(params).flatMap(([param, spec]) => {
      const known = first.get(param) ?? { model, spec };
      first.set(param, known);
      return Object.entries(ASPECTS)
        .filter(([, of]) => of(spec) !== of(known.spec))
        .map(([aspect]) => `${param}: ${aspect} differs between ${known.model} and ${model}`);
    }),
  );
}

test('parameters with the same name have the same kind and the same first sentence', () => {
  const all = [...models.values()];
  expect(all.filter(({ params }) => 'upstream' in params).length).toBeGreaterThan(1);
  expect(conflictsIn(all)).toEqual([]);
});

test.each([
  [count(1, 'Time to wait'), ['wait: kind differs between a and b']],
  [duration('1s', 'Time to wait'), ['wait: kind differs between a and b']],
  [delay('1s', 'Time to sleep'), ['wait: description differs between a and b']],
  [delays('2s', 'Time to wait. It can be set per operation'), []],
])('negative control: comparing a delay with %j', (wait, conflicts) => {
  const a = { name: 'a', params: { wait: delay('1s', 'Time to wait') } };
  expect(conflictsIn([a, { name: 'b', params: { wait } }])).toEqual(conflicts);
});
