/** The start of a node, and its message handlers. */
import type { Handlers } from '../../../src/model/index.js';
import { logSynced, syncLog } from '../durable-log.js';
import { onRequest } from './client.js';
import { armDetector } from './detector.js';
import {
  onClaim,
  onClaiming,
  onDecide,
  onFenced,
  onGranted,
  onPromote,
  onSuspect,
  startLeading,
} from './failover.js';
import { acknowledge, applyFlushed, onAppend } from './follower.js';
import { countCopies, onAppended, onBeat, onMismatch, sendNew } from './leader.js';
import { createState, type Durable } from './state.js';
import type { Ctx, Entry, LeaderFollower, Message, State } from './types.js';

/** Creates the state of a node. For `isStreaming`, see {@link State.isStreaming}. */
export function start(durable: unknown, ctx: Ctx, isStreaming = false): State {
  const state = createState(durable as Durable | undefined, isStreaming, ctx);
  ctx.track('role', 'follower');
  if (durable === undefined && ctx.self === ctx.members[0]) startLeading(state, ctx);
  else armDetector(state, ctx);
  syncLog(state, ctx);
  return state;
}

export const handlers: Handlers<LeaderFollower> = {
  request: onRequest,
  append: onAppend,
  appended: onAppended,
  mismatch: onMismatch,
  fenced: (state, { epoch }, ctx) => onFenced(state, epoch, ctx),
  claim: onClaim,
  granted: onGranted,
  promote: (state, { epoch }, ctx) => onPromote(state, epoch, ctx),
  suspect: (state, _, ctx) => onSuspect(state, ctx),
  claiming: (state, _, ctx) => onClaiming(state, ctx),
  decide: (state, _, ctx) => onDecide(state, ctx),
  beat: (state, _, ctx) => onBeat(state, ctx),
  synced: (state, { writes }, ctx) => {
    if (!logSynced(state, writes)) return;
    if (state.isStreaming) {
      sendNew(state, ctx);
      applyFlushed(state, ctx);
    }
    countCopies(state, ctx);
    acknowledge(state, ctx);
  },
};

export const bytes = (message: Message): number =>
  message.kind === 'append' ? message.entries.reduce((sum, entry) => sum + 64 * rowsIn(entry), 64) : 64;

const rowsIn = ({ command }: Entry): number => (command.kind === 'custom' && command.bulk?.rows) || 1;
