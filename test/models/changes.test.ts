/** The changes that the built-in models declare are complete, and refer to values and resources that exist. */
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { type AnyModel, change, count, withChanges } from '../../src/model/index.js';
import type { ParamSpec } from '../../src/model/params.js';
import { models } from '../support/small-scenario.js';

/** Models create their meters during a run, so they do not list them. */
const METERS = [
  'compaction',
  'CPU',
  'connection slots',
  'disk',
  'outbox',
  'per-key limit',
  'consumer slots',
  'rate limit',
  'replication',
  'server connections',
];

const specsOf = (model: AnyModel) => Object.entries<ParamSpec>(model.params);

function unknownNames(model: AnyModel): readonly unknown[] {
  const limited = Object.fromEntries(
    specsOf(model).map(([name, { kind }]) => [name, kind === 'count' ? 1 : []]),
  );
  const resources = [...Object.keys(model.resources?.(limited) ?? {}), ...METERS];
  return specsOf(model).flatMap(([, spec]) =>
    (spec.changes ?? []).flatMap(({ resource, to, from = [], with: others = {} }) => {
      const values = typeof to === 'object' ? [to.value, ...from] : from;
      return [
        ...(resource === undefined || resources.includes(resource) ? [] : [resource]),
        ...values.filter((value) => spec.kind === 'choice' && !spec.options.includes(value as string)),
        ...Object.keys(others).filter((name) => !(name in model.params)),
      ];
    }),
  );
}

test.each(builtinModels)('$name declares changes with known names', (model) => {
  expect(specsOf(model).filter(([, { kind }]) => kind === undefined)).toEqual([]);
  expect(unknownNames(model)).toEqual([]);
});

test('a misspelt resource, option or parameter is found', () => {
  const service = models.get('service')!;
  const params = withChanges(service.params, {
    threads: change.limit('workers'),
    discipline: change.to('filo', 'latency', { with: { core: 1 } }),
  });
  expect(unknownNames({ ...service, params })).toEqual(['workers', 'filo', 'core']);
});

/** Lists have no nearby value to try, and `like` states which product is used. */
const LISTS: readonly ParamSpec['kind'][] = ['nodes', 'routes', 'names', 'counts', 'durations', 'list'];

const undeclared = (model: AnyModel): readonly string[] =>
  specsOf(model)
    .filter(([name, { kind, changes }]) => changes === undefined && name !== 'like' && !LISTS.includes(kind))
    .map(([name]) => `${model.name}: ${name}`);

test('every parameter declares its changes, or is listed in noChanges', () => {
  expect(builtinModels.flatMap(undeclared)).toEqual([]);
});

test('a parameter without a declaration is found', () => {
  const service = models.get('service')!;
  const params = { ...service.params, spares: count(1, 'Number of spares') };
  expect(undeclared({ ...service, params })).toEqual(['service: spares']);
});
