import { defineModel } from 'foretell/model';

const MS = 1e6;

const isFinal = (status) => status === 'committed' || status === 'aborted';

function record(state, txn, status, ctx) {
  state.log[txn] = status;
  ctx.persist({ log: { ...state.log } });
}

function decide(state, txn, status, ctx) {
  record(state, txn, status, ctx);
  delete state.votes[txn];
  ctx.broadcast({ kind: 'decision', txn, status });
}

export const model = defineModel({
  name: 'two-phase-commit',
  about: 'The first node commits a settlement batch on all others at regular intervals.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  rules: ['atomic'],
  monitor({ name, check }) {
    const outcomes = {};
    return {
      after(node, { log }) {
        const txn = Object.keys(log).find((id) => isFinal(log[id]) && (outcomes[id] ??= log[id]) !== log[id]);
        return check('atomic', !txn, () => `${txn} is ${log[txn]} at ${name(node)} and ${outcomes[txn]} elsewhere`);
      },
    };
  },
  init(saved, ctx) {
    const log = { ...saved?.log };
    if (ctx.self === ctx.members[0]) ctx.setTimer({ kind: 'begin' }, 100 * MS);
    for (const txn in log) if (!isFinal(log[txn])) ctx.after(10 * MS, { kind: 'overdue', txn });
    return { log, votes: {} };
  },
  on: {
    begin(state, _message, ctx) {
      const txn = `t${Object.keys(state.log).length + 1}`;
      record(state, txn, 'collecting', ctx);
      state.votes[txn] = {};
      ctx.broadcast({ kind: 'prepare', txn });
      ctx.after(500 * MS, { kind: 'overdue', txn });
      ctx.setTimer({ kind: 'begin' }, 100 * MS);
    },
    prepare(state, { from, txn }, ctx) {
      if (!state.log[txn]) record(state, txn, ctx.random() < 0.9 ? 'prepared' : 'aborted', ctx);
      ctx.send(from, { kind: 'vote', txn, yes: state.log[txn] !== 'aborted' });
      ctx.after(120 * MS, { kind: 'overdue', txn });
    },
    vote(state, { from, txn, yes }, ctx) {
      const votes = state.votes[txn];
      if (!votes) return;
      if (!yes) return decide(state, txn, 'aborted', ctx);
      votes[from] = true;
      if (Object.keys(votes).length === ctx.members.length - 1) decide(state, txn, 'committed', ctx);
    },
    overdue(state, { txn }, ctx) {
      if (isFinal(state.log[txn])) return;
      if (state.log[txn] === 'collecting') return decide(state, txn, 'aborted', ctx);
      ctx.broadcast({ kind: 'inquire', txn });
      ctx.after(120 * MS, { kind: 'overdue', txn });
    },
    inquire(state, { from, txn }, ctx) {
      const status = state.log[txn] ?? 'aborted';
      if (isFinal(status)) ctx.send(from, { kind: 'decision', txn, status });
    },
    decision(state, { txn, status }, ctx) {
      if (!isFinal(state.log[txn])) record(state, txn, status, ctx);
    },
  },
});
