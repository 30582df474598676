/**
 * Searches that build on their progress, for `speed.mjs --search NAME`.
 *
 * Each yields cases, and receives the outcome of each. Coverage needs no annotation of a model. See Mallory (Meng et al., CCS 2023)
 * and "Model-guided fuzzing of distributed systems" (Gulcan et al., OOPSLA 2025).
 */
import { withText } from '../../dist/src/experiment/hunt/generate/faults.js';
import { chance, chooseBy, oneOf, spread, weighted } from '../../dist/src/kernel/choose.js';
import { hashOf, mix } from '../../dist/src/kernel/hash.js';
import { createStreams } from '../../dist/src/kernel/random.js';

/** A kind of message is rare if its share of all messages so far is below this. */
const RARE = 0.03;
/** Larger numbers in a state are taken for times. */
const COUNTER_MAX = 100_000;

/** The role and mode of each node, and whether each counter of the sender is behind or ahead of those of its peers. */
function stateOf(sender, kind, nodes) {
  const peers = sender.group.members.map((id) => nodes[id]);
  let hash = hashOf(kind);
  for (const peer of peers) hash = (hash + labelOf(peer)) | 0;
  hash = mix(hash, labelOf(sender));
  for (const field in sender.state) {
    const own = counterOf(sender.state[field]);
    if (own === undefined) continue;
    const others = peers.map(({ state }) => counterOf(state?.[field]) ?? own);
    hash = mix(hash, Number(others.some((each) => each > own)) + 2 * others.some((each) => each < own));
  }
  return hash;
}

function labelOf({ mode, state }) {
  let hash = hashOf(mode);
  for (const field in state) if (typeof state[field] === 'string') hash = mix(hash, hashOf(state[field]));
  return hash;
}

const counterOf = (value) =>
  typeof value === 'number' && value < COUNTER_MAX ? value : Array.isArray(value) ? value.length : undefined;

/** The last three kinds of rare message in the group, and which of them had the same sender. */
function orderOf(sender, kind, _nodes, recent) {
  if (recent.at(-1)?.kind !== kind || recent.at(-1).sender !== sender) recent.push({ kind, sender });
  return recent.slice(-3).reduce((hash, each) => mix(hash, hashOf(each.kind) + (each.sender === sender)), 1);
}

/** Counts the runs that have reached each abstract state. */
function createCoverage(abstract) {
  const kinds = new Map();
  const runs = new Map();
  let sent = 0;
  return {
    runs,
    /** Returns the options of a run, and the list that receives the first visit of each state. */
    watch() {
      const visits = new Map();
      const recent = [];
      let world;
      const onSend = (sender, { kind }) => {
        if (sender.group.model === undefined) return;
        const count = (kinds.get(kind) ?? 0) + 1;
        kinds.set(kind, count);
        if (count > RARE * ++sent) return;
        const state = abstract(sender, kind, world.nodes, recent);
        if (visits.has(state)) return;
        visits.set(state, { state, at: world.kernel.now, sender: sender.name, isNew: !runs.has(state) });
        runs.set(state, (runs.get(state) ?? 0) + 1);
      };
      return { visits, options: { onSend, steer: (own) => (world = own) } };
    },
    rareKinds: () => [...kinds].flatMap(([kind, count]) => (count > RARE * sent ? [] : kind)),
  };
}

/** The share of the runs that branch from a kept one, the share of a run in which they may branch, and the runs before the first. */
const BRANCHED = 0.5;
const LATEST = 0.7;
const FIRST_RUNS = 10;
const KEPT_MAX = 200;

function* search(generate, first, abstract) {
  const choose = chooseBy(createStreams(String(first)).named('search'));
  const coverage = createCoverage(abstract);
  const yields = new Map();
  const kept = [];
  let seed = first;
  const fresh = () => {
    for (;;) {
      const scenario = generate(String(seed++));
      if (chance(choose, shareOf(yields, scheduleOf(scenario)))) return scenario;
    }
  };
  for (let runs = 0; ; runs++) {
    const isBranch = runs >= FIRST_RUNS && kept.length > 0 && chance(choose, BRANCHED);
    const weightOf = (each) => 1 / (coverage.runs.get(each.state) + each.branches) ** 2;
    const parent =
      isBranch &&
      weighted(
        choose,
        kept.map((each) => [weightOf(each), each]),
      );
    const scenario = parent ? branchOf(choose, parent, fresh, coverage.rareKinds()) : fresh();
    const { visits, options } = coverage.watch();
    const { events } = yield { scenario, options };
    const found = [...visits.values()].filter(({ isNew, at }) => isNew && at < LATEST * scenario.duration);
    if (parent) parent.branches++;
    else learn(yields, scheduleOf(scenario), visits, coverage, events);
    if (found.length > 0 && kept.push({ ...oneOf(choose, found), scenario, branches: 0 }) > KEPT_MAX)
      kept.shift();
  }
}

/** Keeps a run up to the visit of a state, and changes single deliveries or the faults after it. */
function branchOf(choose, { scenario, at: visited, sender }, fresh, kinds) {
  const end = Math.max(
    0.85 * scenario.duration * (scenario.faults.length === 0),
    ...scenario.faults.map(({ at, duration = 0 }) => at + duration),
  );
  const at = visited + 1;
  const [group, index] = sender.split('/');
  const node = { kind: 'node', group, index: Number(index) };
  const timed = (action, from = at) => {
    const duration = Math.min(end - from, Math.round(scenario.duration * spread(choose, 0.01, 0.3)));
    return duration > 0 ? [withText({ at: from, duration, action })] : [];
  };
  const single = () =>
    timed({
      kind: oneOf(choose, ['drop-next', 'hold-next']),
      nodes: { kind: 'group', group },
      message: kinds.length > 0 ? oneOf(choose, kinds) : undefined,
    });
  const how = oneOf(choose, ['deliveries', 'deliveries', 'isolation', 'faults']);
  if (how === 'deliveries')
    return withFaults(scenario, Array.from({ length: choose.integer(1, 4) }, single).flat());
  if (how === 'isolation')
    return withFaults(scenario, timed({ kind: 'partition', shape: { kind: 'isolate', of: node } }));
  const other = fresh();
  const shift = at - oneOf(choose, other.faults.concat({ at: 0 })).at;
  const later = other.faults.flatMap((each) => {
    const duration = Math.min(each.duration, end - each.at - shift);
    return each.at + shift >= at && duration > 0 ? withText({ ...each, at: each.at + shift, duration }) : [];
  });
  return withFaults({ ...scenario, faults: scenario.faults.filter((each) => each.at < at) }, [
    ...later,
    ...single(),
  ]);
}

const withFaults = (scenario, faults) => ({ ...scenario, faults: [...scenario.faults, ...faults] });

/** Cases of one schedule have the same kinds of fault. */
const scheduleOf = ({ faults }) =>
  [...new Set(faults.map(({ action }) => action.kind + (action.flapping ? '~' : '')))].sort().join();

/** A run earns more for a state that few runs have reached. Its cost is its events, and those of generating and checking it. */
function learn(yields, schedule, visits, coverage, events) {
  let gain = 0;
  for (const state of visits.keys()) gain += 1 / coverage.runs.get(state) ** 2;
  for (const name of [schedule, 'all']) {
    const own = yields.get(name) ?? { gain: 0, cost: 0, runs: 0 };
    const expected = name === 'all' || !yields.has('all') ? gain : yields.get('all').recent;
    yields.set(name, {
      gain: own.gain + gain / (expected || 1),
      cost: own.cost + events + 2000,
      runs: own.runs + 1,
      recent: 0.95 * (own.recent ?? gain) + 0.05 * gain,
    });
  }
}

/** The probability that a generated case is run: its yield relative to three times the mean, but at least a tenth. */
function shareOf(yields, schedule) {
  const all = yields.get('all');
  if (all === undefined || all.runs < FIRST_RUNS) return 1;
  const { gain = 0, cost = 0 } = yields.get(schedule) ?? {};
  const usual = all.cost / all.runs;
  return Math.max(0.1, Math.min(1, ((gain + 1) * usual) / (cost + usual) / 3));
}

export const SEARCHES = {
  *blind(generate, first) {
    for (let seed = first; ; seed++) yield { scenario: generate(String(seed)), options: {} };
  },
  states: (generate, first) => search(generate, first, stateOf),
  orders: (generate, first) => search(generate, first, orderOf),
};
