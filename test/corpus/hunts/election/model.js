import { defineModel } from 'foretell/model';

const MS = 1e6;

const save = ({ term, votedFor }, ctx) => ctx.persist({ term, votedFor });
const arm = (ctx) => ctx.setTimer({ kind: 'campaign' }, Math.ceil(120 + ctx.random() * 60) * MS);

function follow(state, term, ctx) {
  Object.assign(state, { term, role: 'follower', votedFor: null, votes: [] });
  save(state, ctx);
  arm(ctx);
}

export const model = defineModel({
  name: 'election',
  about: 'Nodes elect a leader by majority, for a limited tenure.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  rules: ['one-leader-per-term'],
  monitor({ name, check }) {
    const leaders = {};
    return {
      after: (node, { role, term }) =>
        check('one-leader-per-term', role !== 'leader' || (leaders[term] ??= node) === node,
          () => `${name(node)} and ${name(leaders[term])} both led term ${term}`),
    };
  },
  init(saved, ctx) {
    arm(ctx);
    return { term: 0, votedFor: null, ...saved, role: 'follower', votes: [], beats: 0 };
  },
  on: {
    campaign(state, _message, ctx) {
      Object.assign(state, { term: state.term + 1, role: 'candidate', votedFor: ctx.self, votes: [ctx.self] });
      save(state, ctx);
      ctx.broadcast({ kind: 'solicit', term: state.term });
      arm(ctx);
    },
    solicit(state, { from, term }, ctx) {
      if (term > state.term) follow(state, term, ctx);
      if (term < state.term || (state.votedFor ?? from) !== from) return;
      state.votedFor = from;
      save(state, ctx);
      ctx.send(from, { kind: 'vote', term });
    },
    vote(state, { from, term }, ctx) {
      if (state.role !== 'candidate' || term !== state.term || state.votes.includes(from)) return;
      state.votes.push(from);
      if (state.votes.length <= ctx.members.length / 2) return;
      Object.assign(state, { role: 'leader', beats: 0 });
      ctx.cancelTimer('campaign');
      ctx.setTimer({ kind: 'beat' }, MS);
    },
    beat(state, _message, ctx) {
      if (state.role !== 'leader') return;
      if (++state.beats > 8) {
        state.role = 'follower';
        return arm(ctx);
      }
      ctx.broadcast({ kind: 'heartbeat', term: state.term });
      ctx.setTimer({ kind: 'beat' }, 40 * MS);
    },
    heartbeat(state, { term }, ctx) {
      if (term >= state.term) follow(state, term, ctx);
    },
  },
});
