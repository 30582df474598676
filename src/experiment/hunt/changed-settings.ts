/** Lists the changes that shrinking made to the design, because a counterexample must be read with them in mind. */

import type { ParamsSpec } from '../../model/params.js';
import { paramTree } from '../../scenario/print.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../run/simulate.js';
import { changedParams } from './candidates/measure.js';
import { keyOf } from './shrink.js';
import { named } from './wiring.js';

/** Returns texts such as `app.target from api to db`, `locks.lease from 30s to 10s` and `api.calls.db`. */
export const changedSettings = (before: Scenario, after: Scenario, models: Models): string[] => [
  ...after.clients.flatMap(({ name, target }) => {
    const from = named(before.clients, name)?.target ?? target;
    return from === target ? [] : `${name}.target from ${from} to ${target}`;
  }),
  ...changedParamTexts(before, after, models),
  ...after.nodes.flatMap(({ name, calls }) =>
    Object.entries(named(before.nodes, name)?.calls ?? {})
      .filter(
        ([callee, policy]) => named(after.nodes, callee) && keyOf(policy) !== keyOf(calls[callee] ?? {}),
      )
      .map(([callee]) => `${name}.calls.${callee}`),
  ),
];

export const removedGroups = (before: Scenario, after: Scenario): string[] =>
  before.nodes.flatMap(({ name }) => (named(after.nodes, name) ? [] : name));

/** `like` is listed first, because it sets other parameters. */
function changedParamTexts(before: Scenario, after: Scenario, models: Models): string[] {
  return after.nodes.flatMap((group) => {
    const original = named(before.nodes, group.name)?.params;
    const spec: ParamsSpec = models.get(group.model)?.params ?? {};
    return changedParams(group, original)
      .toSorted((a, b) => Number(b === 'like') - Number(a === 'like'))
      .map((name) => {
        const [from, to] = [original!, group.params].map((params) => paramTree(params[name]!, spec[name]));
        const isShort = [from, to].every((value) => value !== undefined && typeof value !== 'object');
        return `${group.name}.${name}${isShort ? ` from ${from} to ${to}` : ''}`;
      });
  });
}
