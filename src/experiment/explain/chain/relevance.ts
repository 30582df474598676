/**
 * Scores how much each step contributes to a violation.
 *
 * Nearly every step happens before the violation in Lamport's sense, including all heartbeats. So relevance starts at
 * the witnesses and at unusual steps, and flows backwards along the dependencies of data, weakening at each of them.
 */
import type { NodeId, Reply } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { type Change, type Flight, isLost, messageOf } from '../../../sim/journal/step.js';
import type { Nodes } from '../../run/node-names.js';
import { dependenciesOf, isNewRole } from './dependencies.js';
import { expiriesIn } from './expiries.js';
import { type Facts, isLate } from './facts.js';
import { leavesIn, leavesOf, shapeOf } from './leaves.js';
import { DECISIVE_MAX, decisiveIn, idleSenders, type Premature } from './losses.js';
import { type Merged, placeOf } from './merge.js';
import { returnOfValue, turningPointsIn } from './turning-points.js';
import type { Witnesses } from './witnesses.js';

export interface Relevance {
  /** The relevant steps, with scores of at most 1. */
  readonly scores: ReadonlyMap<Merged, number>;
  /** The steps that are shown whenever the witnesses are; see `decisiveIn`. */
  readonly decisive: ReadonlySet<Merged>;
  /** The changes that an expiry or a turning point makes. They are shown even if they look like bookkeeping. */
  readonly pivotal: ReadonlyMap<Merged, readonly Change[]>;
  /** Orders the relevant steps for an output with little room. */
  importanceOf(step: Merged): number;
}

/** The relevance of a step on its own. */
const OWN = {
  witness: 1,
  aftermath: 0.9998,
  lastLoss: 0.9995,
  decisive: 0.999,
  related: 0.97,
  restart: 0.95,
  crash: 0.85,
  forgets: 0.95,
  delayed: 0.9,
  stores: 0.85,
  passesOn: 0.75,
  regresses: 0.8,
  withheld: 0.86,
  lost: 0.7,
};
/** A kind of step is unusual if it occurs at most this often. More frequent kinds get a lower relevance. */
const UNUSUAL_MAX = 6;
/** The relevance is multiplied by this factor for steps that concern none of the disputed operations. */
const OFF_TOPIC = 0.7;
/** The importance is multiplied by this factor for steps that only raise a counter or abort a request. */
const GIVES_WAY = 0.5;
/** Less relevant steps are left out even if there is room. */
const RELEVANCE_MIN = 0.6;

export function relevanceOf(
  all: readonly Merged[],
  witnesses: Witnesses,
  nodes: Nodes,
  facts: Facts,
  premature: ReadonlyMap<Flight, Premature>,
  early: ReadonlyMap<Flight, string>,
): Relevance {
  const flows = dependenciesOf(all, facts);
  const own = ownScores(all, witnesses, facts);
  const scores = new Map(own);
  for (const step of all.toReversed()) {
    const score = scores.get(step) ?? 0;
    // A client's next request does not depend on the response before it.
    for (const [earlier, share, isDirect] of score >= RELEVANCE_MIN ? flows.get(step)! : [])
      if (nodes[earlier.node]!.group.model !== undefined && score * share > (scores.get(earlier) ?? 0)) {
        const topic = !isDirect && isOffTopic(earlier, witnesses, facts) ? OFF_TOPIC : 1;
        scores.set(earlier, Math.max(scores.get(earlier) ?? 0, score * share * topic));
      }
  }
  const given = new Set([...witnesses.steps, ...witnesses.related]);
  const delayedBy = new Set(
    all.flatMap((step) => (isLate(step, facts) && facts.changesOf(step).length > 0 && step.source) || []),
  );
  for (const [step, score] of scores)
    if (!given.has(step) && !delayedBy.has(step)) scores.set(step, score * interestOf(step, facts));
  const relevant = new Map([...scores].filter(([, score]) => score >= RELEVANCE_MIN));
  const past = pastOf(all, [...given]);
  const idle = idleSenders(past, premature);
  for (const step of neighboursOf(idle, all, nodes))
    relevant.set(step, Math.max(OWN.related, relevant.get(step) ?? 0));
  const lastLoss =
    past.findLast((step) => facts.changesOf(step).some((each) => erases(each, witnesses, facts))) ??
    returnOfValue(past, witnesses, facts);
  const goesBack = (step: Merged) =>
    !given.has(step) &&
    !isOffTopic(step, witnesses, facts) &&
    (step === lastLoss ||
      facts.changesOf(step).some((each) => regresses(each, facts) || shortens(each, facts)));
  const expiries = expiriesIn(past, relevant, (step) => !isOffTopic(step, witnesses, facts), facts);
  const acknowledgements = past.filter(({ sent }) => sent.some((flight) => early.has(flight)));
  const { aftermath = new Set(), origins = new Map() } = witnesses;
  const turns = turningPointsIn(past, witnesses, facts);
  const causes = new Set<Merged>([
    ...expiries.keys(),
    ...turns.keys(),
    ...acknowledgements.slice(-DECISIVE_MAX),
    ...idle,
    ...aftermath,
    ...origins.values(),
  ]);
  const decisive = new Set([...decisiveIn(past, premature, relevant, goesBack), ...causes]);
  for (const step of decisive) {
    const least = aftermath.has(step) ? OWN.aftermath : step === lastLoss ? OWN.lastLoss : OWN.decisive;
    relevant.set(step, Math.max(least, relevant.get(step) ?? 0));
  }
  const forgotten = new Set(
    [...decisive].flatMap(({ node, event, changes }) =>
      event.kind === 'restart' ? changes.map(({ path }) => `${node}${placeOf(path)}`) : [],
    ),
  );
  // A number may fall for harmless reasons, so what a crash or a restart destroys comes first.
  const onlyGoesBack = (step: Merged) =>
    step !== lastLoss &&
    !causes.has(step) &&
    step.event.kind !== 'restart' &&
    !step.sent.some((flight) => premature.has(flight)) &&
    goesBack(step);
  const importanceOf = (step: Merged) => {
    if (decisive.has(step)) return relevant.get(step)! * (onlyGoesBack(step) ? OWN.decisive : 1);
    const factor = !given.has(step) && givesWay(step, facts, forgotten) ? GIVES_WAY : 1;
    // A step that is relevant by itself comes before one that is relevant because others depend on it.
    const score = (factor * (relevant.get(step)! + (own.get(step) ?? 0))) / 2;
    return witnesses.steps.includes(step) ? score : score * OWN.decisive;
  };
  return { scores: relevant, decisive, pivotal: new Map([...turns, ...expiries]), importanceOf };
}

/** The steps that caused these steps, or changed their state because of them. Clients are left out. */
const neighboursOf = (steps: readonly Merged[], all: readonly Merged[], nodes: Nodes): Merged[] =>
  [
    ...steps.flatMap(({ source }) => source ?? []),
    ...all.filter(({ source, changes }) => changes.length > 0 && steps.includes(source!)),
  ].filter(({ node }) => nodes[node]!.group.model !== undefined);

/**
 * Whether a step only raises counters or aborts requests.
 *
 * @param forgotten the places whose values a restart loses; raising protocol state there is part of the story
 */
function givesWay(step: Merged, facts: Facts, forgotten: ReadonlySet<string>): boolean {
  const { node, event, sent } = step;
  const changes = facts.changesOf(step);
  const raises = ({ path, before, after }: Change) =>
    typeof before === 'number' &&
    typeof after === 'number' &&
    after > before &&
    !(facts.hasMajorChange(step) && forgotten.has(`${node}${placeOf(path)}`));
  const isCounted = (change: Change) =>
    raises(change) && facts.valuesIn(leavesIn([change], 'after')).length === 0;
  const isAbort = ({ message }: Flight) =>
    message.kind === 'reply' && !['ok', 'no'].includes((message as Reply).status);
  if (isLate(step, facts) || sent.some(isLost)) return false;
  if (sent.some(isAbort) || (event.kind === 'receive' && isAbort(event.flight)))
    return sent.every(isAbort) && changes.every((each) => isCounted(each) || each.after === undefined);
  return changes.length > 0 && changes.every(isCounted);
}

/** Reduces the score of steps that change nothing, or only counters and queues. */
function interestOf(step: Merged, facts: Facts): number {
  const { kind } = step.event;
  if (kind === 'crash' || kind === 'restart') return 1;
  if (kind === 'start' || kind === 'send' || (kind === 'local' && step.source?.event.kind === 'start'))
    return 0;
  const changes = facts.changesOf(step);
  const isNumeric = changes.every(
    ({ before, after }) => typeof before === 'number' && typeof after === 'number',
  );
  if (kind === 'timer' && !facts.hasMajorChange(step) && isNumeric && step.sent.length === 0) return 0;
  if (kind === 'timer' && isNumeric && step.marks.length === 0 && facts.frequencyOf(step) > UNUSUAL_MAX)
    return facts.hasMajorChange(step) ? 0.75 : 0;
  if (
    (kind === 'local' || kind === 'resume') &&
    step.sent.every(({ message }) => message.kind !== 'reply') &&
    changes.every((each) => facts.isTransient(each) || typeof each.before === 'number')
  )
    return 0.5;
  const isFrequent = facts.frequencyOf(step) > 2 * UNUSUAL_MAX;
  if (!facts.hasMajorChange(step)) return isFrequent ? 0.7 : 0.95;
  return 1;
}

/** Whether a step concerns only operations other than the disputed ones. */
function isOffTopic(step: Merged, { values }: Witnesses, facts: Facts): boolean {
  const changes = facts.changesOf(step);
  const carried = facts.valuesIn([
    ...leavesOf(messageOf(step)),
    ...leavesIn(changes, 'after'),
    ...leavesIn(changes, 'before'),
  ]);
  return carried.length > 0 && !carried.some((each) => values.has(each)) && !changes.some(isNewRole);
}

function ownScores(all: readonly Merged[], witnesses: Witnesses, facts: Facts): Map<Merged, number> {
  const scores = new Map<Merged, number>();
  const give = (steps: readonly Merged[], score: number, most = UNUSUAL_MAX) => {
    // If there are many such steps, the later ones get higher scores.
    for (const [i, step] of [...new Set(steps)].toReversed().entries()) {
      const known = scores.get(step) ?? 0;
      const added = score * Math.min(1, most / (i + 1));
      // A step that is unusual in several ways gets a higher score, closer to the witnesses' score.
      const best = Math.max(known, added);
      scores.set(step, best + ((1 - best) * Math.min(known, added)) / 2);
    }
  };
  const past = pastOf(all, [...witnesses.steps, ...witnesses.related]);
  const changing = past.filter(facts.hasMajorChange);
  const onTopic = changing.filter((step) => !isOffTopic(step, witnesses, facts));
  const isHeld = ({ event }: Merged) => event.kind === 'receive' && event.flight.wasHeld;
  const delayed = changing.filter((step) => isLate(step, facts));
  // Among many messages, some are always slow by chance.
  const isBusy = delayed.length > UNUSUAL_MAX;
  const { stores, passesOn, forgets } = movesOf(all, witnesses, facts);
  give(witnesses.steps, OWN.witness, Infinity);
  give(witnesses.related, OWN.related, Infinity);
  give(stores, OWN.stores, Infinity);
  give(passesOn, OWN.passesOn, Infinity);
  give(forgets, OWN.forgets);
  give(withheld(all, witnesses, facts), OWN.withheld);
  for (const kind of ['crash', 'restart'] as const)
    give(
      past.filter(({ event }) => event.kind === kind),
      OWN[kind],
    );
  give(
    isBusy ? delayed.filter((step) => isHeld(step) || facts.changesOf(step).some(isNewRole)) : delayed,
    OWN.delayed,
  );
  give(
    onTopic.filter((step) => facts.changesOf(step).some((each) => regresses(each, facts))),
    OWN.regresses,
    UNUSUAL_MAX / 2,
  );
  const losing = onTopic.filter(({ sent }) => sent.some(isLost));
  give(losing.length > 2 * UNUSUAL_MAX ? [] : losing, OWN.lost);
  return scores;
}

/** Whether a change lowers a number. Ballots, terms and indexes normally only grow. */
function regresses(change: Change, facts: Facts): boolean {
  const { before, after } = change;
  const isLower = typeof before === 'number' && typeof after === 'number' && after < before && after > 0;
  return isLower && !facts.isTransient(change) && facts.valuesIn(leavesIn([change], 'after')).length === 0;
}

/** Whether a change removes an item from a list that is not a queue, such as a log. */
function shortens(change: Change, facts: Facts): boolean {
  const last = change.path.at(-1);
  return typeof last === 'object' && last.isIndex && change.after === undefined && !facts.isTransient(change);
}

/** Whether a change removes a disputed value from lasting state, and puts nothing in its place. */
const erases = (change: Change, { values }: Witnesses, facts: Facts): boolean =>
  change.after == null &&
  !isObject(change.before) &&
  !facts.isTransient(change) &&
  facts.valuesIn(leavesIn([change], 'before')).some((value) => values.has(value));

/** The steps that happen before one of `ends`, and all crashes. */
function pastOf(all: readonly Merged[], ends: readonly Merged[]): Merged[] {
  const past = new Set(ends);
  const reached = new Set<NodeId>();
  for (const step of all.toReversed()) {
    if (!past.has(step) && !reached.has(step.node)) continue;
    past.add(step);
    reached.add(step.node);
    if (step.source !== undefined) past.add(step.source);
  }
  return all.filter((step) => past.has(step) || step.event.kind === 'crash');
}

/** The steps in which a node gets a disputed value, copies it to a further field, or loses its last copy. */
function movesOf(all: readonly Merged[], { values }: Witnesses, facts: Facts) {
  const moves = { stores: [] as Merged[], passesOn: [] as Merged[], forgets: [] as Merged[] };
  const copies = new Map<string, number>();
  const fields = new Set<string>();
  /** The steps that put a value into a queue, for values that the node has not stored yet. */
  const queued = new Map<string, Merged>();
  for (const step of all) {
    const changes = facts.changesOf(step);
    const valuesOn = (side: 'before' | 'after') =>
      changes.map((change) =>
        facts.isMessage(change[side]) ? [] : facts.valuesIn(leavesIn([change], side)),
      );
    const held = { before: valuesOn('before'), after: valuesOn('after') };
    for (const value of values) {
      const having = (side: 'before' | 'after') => changes.filter((_, i) => held[side][i]!.includes(value));
      const isLasting = (change: Change) => !facts.isTransient(change);
      const lost = having('before').filter(isLasting);
      const gained = having('after').filter(isLasting);
      const key = `${step.node} ${value}`;
      const before = Math.max(lost.length, copies.get(key) ?? 0);
      const after = before - lost.length + gained.length;
      const known = fields.size;
      copies.set(key, after);
      for (const { path } of gained) fields.add(`${key} ${shapeOf(path)}`);
      if (before === 0 && after > 0) moves.stores.push(step, ...(queued.has(key) ? [queued.get(key)!] : []));
      else if (gained.length === 0 && lost.some((each) => after === 0 || each.after === undefined))
        moves.forgets.push(step);
      else if (fields.size > known) moves.passesOn.push(step);
      if (after > 0) queued.delete(key);
      else if (having('after').length > 0) queued.set(key, step);
    }
  }
  return moves;
}

/** The steps that send a disputed value in a message that is lost or late. Retransmissions do not count. */
function withheld(all: readonly Merged[], { values }: Witnesses, facts: Facts): Merged[] {
  const end = all.at(-1)!.until;
  const seen = new Set<string>();
  const isNew = (flight: Flight) => {
    const { message, to, handledAt = Infinity } = flight;
    if (!isLost(flight) && (handledAt <= end || !facts.isDelayed(flight))) return false;
    const known = seen.size;
    for (const value of facts.valuesIn(leavesOf(message)))
      if (values.has(value)) seen.add(`${message.kind} ${to} ${value}`);
    return seen.size > known;
  };
  return all.filter(({ sent }) => sent.filter(isNew).length > 0);
}
