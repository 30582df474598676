/** A depth-first search of all states within one set of bounds. It can be suspended, so that several share a budget. */

import { sumOf } from '../../../kernel/collect.js';
import { scramble } from '../../../kernel/hash.js';
import type { Bounds } from './growth.js';
import { violatesInvariant } from './invariants.js';
import { BYTES } from './memory.js';
import { Seen } from './seen.js';
import { isIgnored, pathTo, placeOnLink, Space, type State, type Tables, UNREDUCED } from './space.js';
import type { Local, Transition } from './transitions.js';

/** The expectations on histories, or the invariants of the monitors. Each has searches of its own. */
export type Subject = 'histories' | 'invariants';

export interface SearchOptions {
  readonly subject: Subject;
  readonly bounds: Bounds;
  /**
   * The kinds of message that a node has ignored, but would heed later. All searches of a system add to it. Without it, nothing
   * is reduced.
   */
  readonly revived: Set<string> | undefined;
}

/** The work of a monitor for each step of a path, in steps of the search. */
const MONITOR_WORK = 2;

export class Search {
  /** The steps that it has taken, in all its passes. */
  steps = 0;
  hasSuccess = false;
  private readonly space: Space;
  private seen = new Seen();
  private open: State[] = [];
  /** The combinations of the nodes' views that the monitors have checked, each with the node that moved last. */
  private readonly monitored = new Seen();
  /** The transitions of this pass, and those that have shown a dropped message to be ignored. */
  private taken = new Set<Transition>();
  private dropped = new Set<Transition>();

  constructor(
    private readonly tables: Tables,
    readonly options: SearchOptions,
  ) {
    const { subject, bounds, revived } = options;
    const drops = (ignoring: Transition) => {
      if (revived!.has(ignoring.event.message!.kind)) return false;
      note(ignoring, this.dropped);
      return true;
    };
    this.space = new Space(
      tables,
      bounds,
      revived ? { mergesSilentSteps: subject === 'histories', drops } : UNREDUCED,
    );
    this.begin();
  }

  get states(): number {
    return this.seen.size;
  }

  get bytes(): number {
    return (
      BYTES.hash * (this.seen.size + this.monitored.size) +
      BYTES.openState * this.open.length +
      BYTES.entry * (this.taken.size + this.dropped.size)
    );
  }

  get isDone(): boolean {
    return this.open.length === 0;
  }

  /** If a bound has made no difference, the search covers any number. */
  get covered(): Bounds {
    const { hasMoreTimeouts, hasMoreOvertakes } = this.space;
    return {
      ...this.options.bounds,
      ...(!hasMoreTimeouts && { timeouts: Infinity }),
      ...(!hasMoreOvertakes && { overtakes: Infinity }),
    };
  }

  /** Expands one state, and returns a successor with a violation if there is one. */
  advance(): State | undefined {
    const state = this.open.pop()!;
    let violating: State | undefined;
    for (const next of this.space.successors(state)) {
      this.steps++;
      if (this.violates(next)) violating ??= next;
      else if (this.isWorthwhile(next) && this.isNew(next)) this.open.push(next);
    }
    if (this.isDone && violating === undefined && this.hasRevived()) this.begin();
    return violating;
  }

  private begin(): void {
    const first = this.space.first(this.options.subject === 'invariants');
    this.seen = new Seen();
    this.taken = new Set();
    this.dropped = new Set();
    this.isNew(first);
    this.open = [first];
  }

  private violates(state: State): boolean {
    const { history, transition, views, parent } = state;
    this.hasSuccess ||= history.hasSuccess;
    if (transition!.hasThrown) return true;
    if (this.options.subject === 'histories')
      return transition!.replies.length > 0 && this.tables.histories.isViolated(history);
    if (views === parent!.views) return false;
    const low = (sumOf(views, (each) => each.low) + scramble(transition!.event.node)) | 0;
    const high = sumOf(views, (each) => each.high) | 0;
    if (!this.monitored.add(low, high)) return false;
    const path = pathTo(state);
    this.steps += MONITOR_WORK * path.length;
    return violatesInvariant(this.tables, path);
  }

  /** A step that changes nothing only uses up a bound or a message, unless that message blocks its link. */
  private isWorthwhile({ transition, views, parent }: State): boolean {
    const { isLossy, isOrdered } = this.tables.system;
    if (this.options.revived === undefined) return true;
    note(transition!, this.taken);
    return (
      !isIgnored(transition!) ||
      transition!.event.source === 'client' ||
      views !== parent!.views ||
      (isOrdered && !isLossy)
    );
  }

  /** The hash of a state is a sum, so the order of messages counts only where it is weighted. */
  private isNew(state: State): boolean {
    const { locals, inboxes, views, history, focus, crashes, timeouts, duplicates, overtakes } = state;
    const { keepsOrder } = this.space;
    const counts = scramble(
      focus + 1 + (crashes << 4) + (timeouts << 11) + (duplicates << 18) + (overtakes << 25),
    );
    let low = (history.low + counts) | 0;
    let { high } = history;
    for (let node = 0; node < locals.length; node++) {
      const inbox = inboxes[node]!;
      low = (low + locals[node]!.low + (views[node]?.low ?? 0)) | 0;
      high = (high + locals[node]!.high + (views[node]?.high ?? 0)) | 0;
      for (let i = 0; i < inbox.length; i++) {
        const weight = keepsOrder ? 2 * placeOnLink(inbox, i) + 1 : 1;
        low = (low + Math.imul(inbox[i]!.low, weight)) | 0;
        high = (high + Math.imul(inbox[i]!.high, weight)) | 0;
      }
    }
    return this.seen.add(low, high);
  }

  /** Whether a dropped message would have mattered in a later state of its receiver. The pass must then be repeated. */
  private hasRevived(): boolean {
    const { transitions } = this.tables;
    const later = Map.groupBy(this.taken, ({ from }) => from);
    let isRevived = false;
    for (const [message, ignoring] of Map.groupBy(this.dropped, ({ event }) => event)) {
      const reached = new Set<Local>(ignoring.map(({ to }) => to));
      for (const local of reached) {
        this.steps++;
        if (!isIgnored(transitions.of(local, message))) {
          this.options.revived!.add(message.message!.kind);
          isRevived = true;
          break;
        }
        for (const { to } of later.get(local) ?? []) reached.add(to);
      }
    }
    return isRevived;
  }
}

/** Adds a transition to a set, mostly without a look-up. */
function note(transition: Transition, set: Set<Transition>): void {
  if (transition.usedBy === set) return;
  transition.usedBy = set;
  set.add(transition);
}
