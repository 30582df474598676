/**
 * The states of a whole system and the steps between them. A message that is never delivered is a lost one.
 *
 * Two reductions lose no violation:
 * - After a step that sends nothing, only the same node goes on, because no other node can tell when it happened. Monitors can,
 *   so this is for histories alone. Source: Lipton, "Reduction", CACM 18(12), 1975.
 * - A message that its receiver would ignore is dropped at once. `search.ts` confirms that it would be ignored for good.
 */

import { numbersFrom } from '../../../kernel/collect.js';
import { scramble } from '../../../kernel/hash.js';
import type { NodeId } from '../../../model/message.js';
import { type Hashed, keyOf } from './fingerprint.js';
import type { Bounds } from './growth.js';
import type { Histories, History } from './histories.js';
import type { System } from './system.js';
import { type Event, type Local, linkOf, type Transition, type Transitions } from './transitions.js';

export interface Step {
  readonly transition: Transition;
  /** Whether the message stays on its way, so that it can arrive again. */
  readonly isCopy: boolean;
  /** Whether the replies of the step never reach their clients. */
  readonly isUnheard?: boolean;
}

export interface State extends Omit<Bounds, 'operations'> {
  readonly locals: readonly Local[];
  /** The messages on their way to each node, the oldest first. */
  readonly inboxes: readonly (readonly Event[])[];
  readonly history: History;
  /** The only node that may take the next step, or -1. */
  readonly focus: NodeId;
  /** For each node, a hash of all the states that a monitor has seen of it. It is empty in a search of histories. */
  readonly views: readonly Hashed[];
  readonly isUnheard: boolean;
  readonly parent: State | undefined;
  readonly transition: Transition | undefined;
}

export interface Tables {
  readonly system: System;
  readonly transitions: Transitions;
  readonly histories: Histories;
  /** Whether a client may miss a reply. That matters only if another one can follow. */
  readonly losesReplies: boolean;
  /** Each rule that a monitor has checked, after the name of its group and a dot. */
  readonly checkedRules: Set<string>;
}

export interface Reductions {
  readonly mergesSilentSteps: boolean;
  /** Whether a message, which the transition shows to be ignored, may be dropped. */
  readonly drops: ((ignoring: Transition) => boolean) | undefined;
}

export const UNREDUCED: Reductions = { mergesSilentSteps: false, drops: undefined };

export const isIgnored = ({ from, to, sent, replies, hasThrown }: Transition): boolean =>
  from === to && sent.length === 0 && replies.length === 0 && !hasThrown;

export class Space {
  /** Whether the bound on timeouts has kept any timer from firing. */
  hasMoreTimeouts = false;
  hasMoreOvertakes = false;
  /** Whether the order of the messages on a link is a part of the state. */
  readonly keepsOrder: boolean;

  constructor(
    private readonly tables: Tables,
    private readonly bounds: Bounds,
    private readonly reductions: Reductions,
  ) {
    this.keepsOrder = tables.system.isOrdered || bounds.overtakes < Infinity;
  }

  /** @param isMonitored whether states differ by what monitors have seen on the way to them */
  first(isMonitored = false): State {
    const { transitions, histories } = this.tables;
    const sent = transitions.starts.flatMap((each) => each.sent);
    return {
      locals: transitions.starts.map(({ to }) => to),
      inboxes: transitions.starts.map((_, node) => sent.filter((each) => each.node === node)),
      history: histories.empty,
      focus: -1,
      views: isMonitored ? transitions.starts.map(({ to }) => to.visible) : [],
      isUnheard: false,
      parent: undefined,
      transition: undefined,
      crashes: 0,
      timeouts: 0,
      duplicates: 0,
      overtakes: 0,
    };
  }

  successors(state: State): State[] {
    const all = this.steps(state);
    const { losesReplies, histories } = this.tables;
    for (const next of losesReplies ? all.filter(({ transition }) => transition!.replies.length > 0) : [])
      all.push({
        ...next,
        isUnheard: true,
        history: histories.afterUnheard(state.history, next.transition!),
      });
    return all;
  }

  private steps(state: State): State[] {
    const { history, focus, locals } = state;
    const all: State[] = [];
    const busy = this.isPrompt(state) && locals.find(({ next }) => next !== undefined);
    if (busy) {
      this.hasMoreOvertakes = true;
      this.hasMoreTimeouts ||= busy.own.keys().some(({ source }) => source === 'timer');
      for (const event of busy.own.keys())
        if (event === busy.next || (event.source === 'crash' && this.allows(state, event)))
          this.own(state, event, all);
      return all;
    }
    for (let node = 0; node < locals.length; node++) {
      if (focus >= 0 && node !== focus) continue;
      for (const event of locals[node]!.own.keys())
        if (this.allows(state, event)) this.own(state, event, all);
      this.deliveries(state, node, all);
    }
    if (history.operations.length < this.bounds.operations)
      for (const event of this.tables.histories.requestsAfter(history))
        if (focus < 0 || event.node === focus) this.request(state, event, all);
    return all;
  }

  /** A request arrives at once, and its copy at any later time. On an ordered link, that is before the session's next request. */
  private request(state: State, event: Event, all: State[]): void {
    const { system, transitions } = this.tables;
    let inbox = state.inboxes[event.node]!;
    if (system.isOrdered && state.duplicates > 0) inbox = inbox.filter(({ from }) => from !== linkOf(event));
    all.push(this.after(state, event, inbox));
    if (state.duplicates === this.bounds.duplicates) return;
    const { first, copy } = transitions.duplicated(event);
    all.push(this.after(state, first, appended(inbox, copy), false, 1));
  }

  /** Even a link that loses nothing else loses what arrives while its node is down. */
  private own(state: State, event: Event, all: State[]): void {
    const { isOrdered, isLossy } = this.tables.system;
    const inbox = state.inboxes[event.node]!;
    if (event.source !== 'crash' || isLossy || !isOrdered) all.push(this.after(state, event, inbox));
    else for (const rest of withoutOldest(inbox)) all.push(this.after(state, event, rest));
  }

  /** Whether no further event may overtake one that a node awaits. */
  private isPrompt({ overtakes }: State): boolean {
    return overtakes === this.bounds.overtakes;
  }

  private allows({ locals, crashes, timeouts }: State, { source, node }: Event): boolean {
    if (source === 'timer' && timeouts === this.bounds.timeouts) {
      this.hasMoreTimeouts = true;
      return false;
    }
    if (source !== 'crash') return true;
    const { members, downMax } = this.tables.system.limits[node]!;
    if (crashes === this.bounds.crashes || downMax === Infinity) return crashes < this.bounds.crashes;
    return members.filter((each) => each !== node && locals[each]!.isRecovering).length < downMax;
  }

  /** A message arrives after those before it on its link, or they are lost, or it overtakes them. */
  private deliveries(state: State, node: NodeId, all: State[]): void {
    const { isOrdered, isLossy } = this.tables.system;
    const inbox = state.inboxes[node]!;
    const deliver = (from: readonly Event[], index: number, overtakes: boolean) => {
      all.push(this.after(state, from[index]!, without(from, index), overtakes));
      // The copy of a client's request is not copied again.
      if (state.duplicates < this.bounds.duplicates && from[index]!.from >= 0)
        all.push(this.after(state, from[index]!, from, overtakes, 1));
    };
    for (let i = 0; i < inbox.length; i++) {
      const earlier = this.keepsOrder ? placeOnLink(inbox, i) : 0;
      if (earlier === 0) {
        deliver(inbox, i, false);
        continue;
      }
      if (isLossy || !isOrdered)
        deliver(
          inbox.filter(({ from }, j) => j >= i || from !== inbox[i]!.from),
          i - earlier,
          false,
        );
      if (isOrdered) continue;
      if (this.isPrompt(state)) this.hasMoreOvertakes = true;
      else deliver(inbox, i, true);
    }
  }

  /** @param inbox what is then on its way to the event's node */
  private after(state: State, event: Event, inbox: readonly Event[], overtakes = false, copies = 0): State {
    const { transitions, histories, system } = this.tables;
    const { node, source } = event;
    const local = state.locals[node]!;
    const transition = transitions.of(local, event);
    const { to, sent, replies } = transition;
    const isOvertaking =
      overtakes || (local.next !== undefined && event !== local.next && source !== 'crash');
    const locals = state.locals.slice();
    const inboxes = state.inboxes.slice();
    locals[node] = to;
    inboxes[node] = to === local ? inbox : this.withoutIgnored(to, inbox);
    // Whether a node may crash depends on the others that are recovering.
    let isSilent =
      replies.length === 0 &&
      (system.limits[node]!.downMax === Infinity ||
        !(to.isRecovering || local.isRecovering || source === 'crash'));
    // A step that the node had to take belongs to the one before it.
    if (this.isPrompt(state) && local.next !== undefined) isSilent &&= state.focus === node;
    for (const message of sent) {
      if (!this.matters(locals[message.node]!, message)) continue;
      inboxes[message.node] = appended(inboxes[message.node]!, message);
      isSilent = false;
    }
    return {
      locals,
      inboxes,
      history: histories.after(state.history, transition),
      focus: isSilent && this.reductions.mergesSilentSteps ? node : -1,
      views: viewsAfter(state.views, transition),
      isUnheard: false,
      parent: state,
      transition,
      crashes: state.crashes + Number(source === 'crash'),
      timeouts: state.timeouts + Number(source === 'timer'),
      duplicates: state.duplicates + copies,
      overtakes: state.overtakes + Number(isOvertaking && this.bounds.overtakes < Infinity),
    };
  }

  private withoutIgnored(local: Local, inbox: readonly Event[]): readonly Event[] {
    let rest = inbox;
    for (let i = inbox.length - 1; i >= 0; i--) if (!this.matters(local, inbox[i]!)) rest = without(rest, i);
    return rest;
  }

  private matters(local: Local, message: Event): boolean {
    const { drops } = this.reductions;
    if (drops === undefined) return true;
    const transition = this.tables.transitions.of(local, message);
    return !(isIgnored(transition) && drops(transition));
  }
}

/** What remains of an inbox for each number of the oldest messages that each link may lose. */
const withoutOldest = (inbox: readonly Event[]): (readonly Event[])[] =>
  Map.groupBy(inbox, ({ from }) => from)
    .values()
    .reduce<(readonly Event[])[]>(
      (all, link) =>
        all.flatMap((rest) => numbersFrom(0, link.length + 1).map((lost) => [...rest, ...link.slice(lost)])),
      [[]],
    );

function viewsAfter(
  views: readonly Hashed[],
  { from, to: { visible }, event }: Transition,
): readonly Hashed[] {
  if (views.length === 0) return views;
  const isCrash = event.source === 'crash';
  if (!isCrash && keyOf(from!.visible) === keyOf(visible)) return views;
  const { low, high } = views[event.node]!;
  return views.with(event.node, {
    low: scramble(low + Number(isCrash)) ^ visible.low,
    high: scramble(high) ^ visible.high,
  });
}

// For lists this short, loops are faster than `toSpliced` and a spread.

function without(inbox: readonly Event[], index: number): Event[] {
  const rest = new Array<Event>(inbox.length - 1);
  for (let i = 0; i < rest.length; i++) rest[i] = inbox[i < index ? i : i + 1]!;
  return rest;
}

function appended(inbox: readonly Event[], message: Event): Event[] {
  const all = new Array<Event>(inbox.length + 1);
  for (let i = 0; i < inbox.length; i++) all[i] = inbox[i]!;
  all[inbox.length] = message;
  return all;
}

/** The number of earlier messages from the same sender. */
export function placeOnLink(inbox: readonly Event[], index: number): number {
  let place = 0;
  for (let i = 0; i < index; i++) if (inbox[i]!.from === inbox[index]!.from) place++;
  return place;
}

export function pathTo(last: State): Step[] {
  const path: Step[] = [];
  for (let state = last; state.parent !== undefined; state = state.parent)
    path.push({
      transition: state.transition!,
      isCopy: state.duplicates > state.parent.duplicates,
      isUnheard: state.isUnheard,
    });
  return path.reverse();
}
