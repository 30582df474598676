/** The types of the sharded store, with its invariants and measures. */

import { type Context, count, duration, type ParamsOf, share } from '../../../src/model/index.js';
import type { Message } from './messages.js';
import type { params } from './params.js';
import type { State } from './state.js';
import type { Condition } from './testing.js';

export type Params = ParamsOf<typeof params>;

export const RULES = [
  'one-owner',
  'one-log',
  'copies-whole',
  'one-view-per-number',
  'complete-means-held',
  'deleted-when-left',
] as const;

export const measures = {
  moved: share('keys that moved'),
  change: duration('duration of a membership change'),
  ownerless: duration('time a slot had no owner'),
  'under-replicated': duration('time a slot was under-replicated'),
  sent: count('KiB sent per membership change'),
  forwarded: count('requests forwarded per membership change'),
};

export interface ShardedStore {
  params: typeof params;
  state: State;
  messages: Message;
  measures: keyof typeof measures;
  resources: 'cores' | 'replay';
  conditions: Condition;
  rules: (typeof RULES)[number];
}
export type Ctx = Context<ShardedStore>;

/** The parts of `Ctx` that describe the group. */
export type Group = Pick<Ctx, 'params' | 'members' | 'name' | 'address' | 'controlPlane'>;
