/** Raft's message handlers. Dispatch searches them in order, so the most frequent kinds of message come first. */
import type { Handlers } from '../../../src/model/index.js';
import { onRequest } from './client.js';
import {
  countOwnVote,
  onElectionTimeout,
  onPreVote,
  onPreVoteReply,
  onTimeoutNow,
  onVote,
  onVoteReply,
} from './election.js';
import { onAppend, onInstallSnapshot } from './follower.js';
import { countOwnEntries, onAppendReply, onHeartbeatTimer } from './leader.js';
import type { RaftMessage } from './messages.js';
import { logSynced } from './storage.js';
import type { Raft } from './types.js';

export const handlers: Pick<Handlers<Raft>, RaftMessage['kind']> = {
  append: onAppend,
  appendReply: onAppendReply,
  synced: (state, { writes }, ctx) => {
    logSynced(state, writes, ctx);
    countOwnVote(state, ctx);
    countOwnEntries(state, ctx);
  },
  request: onRequest,
  preVote: onPreVote,
  preVoteReply: onPreVoteReply,
  vote: onVote,
  voteReply: onVoteReply,
  installSnapshot: onInstallSnapshot,
  timeoutNow: onTimeoutNow,
  election: (state, _message, ctx) => onElectionTimeout(state, ctx),
  heartbeat: (state, _message, ctx) => onHeartbeatTimer(state, ctx),
};
