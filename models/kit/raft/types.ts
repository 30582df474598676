/** The types of the Raft model, with its invariants and measures. */

import { type Context, duration, type ParamsOf, share } from '../../../src/model/index.js';
import type { EtcdMessage, RaftMessage } from './messages.js';
import type { params } from './params.js';
import type { State } from './state.js';
import type { Condition } from './testing.js';

export type Params = ParamsOf<typeof params>;

/** The invariants that the monitor checks. The first five are the safety properties in figure 3 of the Raft paper. */
export const RULES = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'one-vote-per-term',
  'elected-by-majority',
  'votes-up-to-date',
  'pre-vote',
  'undisturbed-leader',
  'check-quorum',
  'read-round',
  'no-op-first',
  'commit-by-majority',
  'acknowledged-is-stored',
  'back-up',
  'snapshot-complete',
  'membership-by-joint',
] as const;

export type Rule = (typeof RULES)[number];

export const measures = {
  failover: duration('time to replace a crashed leader'),
  split: share('failovers whose first vote was split'),
};

export interface Raft {
  params: typeof params;
  state: State;
  messages: RaftMessage | EtcdMessage;
  measures: keyof typeof measures;
  conditions: Condition;
  rules: Rule;
}
export type Ctx = Context<Raft>;
