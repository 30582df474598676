/** Fair queueing by key, shared by services and stations. */
import type { Context, Discipline, Request, WorkOptions } from '../../src/model/index.js';
import { rule } from './rule.js';

interface Params {
  readonly discipline: Discipline;
  readonly keyWeights: Readonly<Record<string, number>> | undefined;
}

/** Describes the discipline `fair`, as an addition to the description of the parameter `discipline`. */
export const FAIR =
  'With `fair`, the keys that have waiting requests are served in turn, and a full queue drops the newest request of the key with the most waiting requests';

export const checkWeights = ({ discipline, keyWeights = {} }: Params) =>
  rule(
    Object.keys(keyWeights).length > 0 && discipline !== 'fair',
    'keyWeights',
    'no weights, because they apply only if discipline is fair',
    'discipline',
  );

/** Returns the options that place a request in the queue of its key. */
export function turnOf(
  { key }: Request,
  { keyWeights }: Params,
  ctx: Pick<Context<never>, 'keyClass'>,
): WorkOptions {
  const name = ctx.keyClass(key);
  const isListed = name !== undefined && keyWeights !== undefined && Object.hasOwn(keyWeights, name);
  return { key, weight: isListed ? keyWeights[name]! : 1 };
}
