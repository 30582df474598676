/** The operations of clients that state none: those that their target offers, in equal shares. */
import { OPEN_SESSION } from '../../model/connections.js';
import { defaultRules } from '../../model/defaults.js';
import { consumerParamsOf, followsSchedule, forwards } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import { OTHER } from '../../sim/steps/compile.js';
import { keywordOf } from '../../sim/steps/keywords.js';
import { allSteps } from '../../sim/steps/parts.js';
import { groupsNamed } from '../called-groups.js';
import { stepsOf } from '../node-group.js';
import { visible } from '../read/params.js';
import type { NodeGroup } from '../scenario.js';

/** What clients send to a store, and to a group that treats all operations alike. */
export const READ_AND_WRITE: readonly string[] = ['read', 'write'];

/** Returns the model and the parameters of a node group, or `undefined` if they have errors. */
export type Describe = (
  group: string,
) => { readonly model: AnyModel; readonly params: NodeGroup['params'] } | undefined;

/** The operations that a group offers, itself or through the groups behind it. `undefined` if it treats all alike. */
export function offeredBy(
  name: string,
  describe: Describe,
  seen = new Set<string>(),
): readonly string[] | undefined {
  const group = seen.has(name) ? undefined : describe(name);
  if (group === undefined) return undefined;
  seen.add(name);
  const { model, params } = group;
  if (model.operations !== undefined) {
    const all = Object.keys(model.operations);
    const plain = READ_AND_WRITE.filter((f) => all.includes(f));
    return plain.length > 0 ? plain : all;
  }
  const scheduled = Object.keys(followsSchedule.of(model)?.(visible(params)) ?? {});
  const handlers = stepsOf(group).filter(({ operation: f }) => f !== OPEN_SESSION && !scheduled.includes(f));
  const named = handlers.map(({ operation }) => operation).filter((f) => f !== OTHER);
  if (named.length > 0) {
    const forOther = READ_AND_WRITE.filter((f) => !named.includes(f));
    return [...named, ...forOther.slice(0, handlers.length - named.length)];
  }
  // A call that names no operation passes on the one that the group received.
  const called = [...allSteps(handlers.flatMap(({ steps }) => steps))]
    .flatMap((step) => keywordOf(step).callee?.(step) ?? [])
    .flatMap(({ group: callee, f }) => (f === undefined ? callee : []));
  const passing = forwards.of(model)?.to ?? defaultRules.of(model)?.waitsFor ?? consumerParamsOf(model);
  const next = [...called, ...passing.flatMap((param) => groupsNamed(params[param] ?? false))];
  const offers = next.map((each) => offeredBy(each, describe, seen)).filter((each) => each !== undefined);
  const common = offers[0]?.filter((f) => offers.every((each) => each.includes(f)));
  return common?.length ? common : (offers[0] ?? (model.kind === 'cache' ? ['read'] : undefined));
}
