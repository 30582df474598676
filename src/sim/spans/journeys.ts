/**
 * Traces the way from an action to the end of the work that it caused, through the stores in between.
 *
 * A journey is joined from the traces of its legs when it ends. Those must be kept until then, so only an evenly
 * spaced sample of the actions in each time window is followed.
 */
import { edgeName } from '../../analysis/format.js';
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { Node } from '../world/node.js';
import type { Cause, JourneyObserver, Stored } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import type { Operations } from './operations.js';
import { type Period, widthOf } from './series.js';
import { type Hop, isOpen, Span, stepOf } from './span.js';
import type { Visits } from './visits.js';

const ACTIONS_PER_WINDOW = 80;

/** The value of `Cause.traced` for an action that is not in the sample. */
const SKIPPED = null;

export class Journeys implements JourneyObserver {
  isComplete = true;
  private readonly hops = new Map<string, Hop>();
  private windowEnd: Instant = 0;
  private actions = 0;
  private actionsBefore = 0;

  constructor(
    private readonly world: WorldView,
    private readonly period: Period,
    private readonly visits: Visits,
    readonly operations: Operations,
  ) {}

  reached(node: Node, id: number, cause: Cause, stored: Stored | undefined): void {
    const visit = this.visits.causeAt(node, id);
    if (cause.traced === undefined) {
      const isFollowed = cause.message === undefined ? this.samples() : cause.message.publishedBy.traced;
      cause.traced = isFollowed && visit ? rootOf(visit) : SKIPPED;
    }
    if (stored?.handledBy.length === 0 && cause.traced !== SKIPPED) stored.traced = visit;
  }

  finished(stage: string, message: Stored): void {
    const isDone = (by: Cause) => by.source === stage && by.traced instanceof Span && !isOpen(by.traced);
    const legs: Cause[] = [];
    for (let by = message.handledBy.findLast(isDone); by !== undefined; by = by.message?.publishedBy)
      legs.unshift(by);
    if (legs.length === 0) return;
    const { now } = this.world.kernel;
    const { name, node } = legs[0]!.traced as Span;
    const at = edgeName({ from: node.group.name, to: stage });
    const hop = this.hop(`between the stages of ${at}`, at, 'network');
    const journey = new Span('call', name, node, hop, legs[0]!.since, undefined, undefined);
    for (const [i, { traced }] of legs.entries()) {
      const next = legs[i + 1];
      const stored = next?.message?.traced as Span | undefined;
      const taken = next === undefined ? now : (next.traced as Span).from;
      const leg = addCopy(journey, traced as Span, Math.min(stored?.to ?? taken, taken));
      if (next !== undefined)
        stepOf(journey, this.waitOf(next), leg.to, stored?.node).end(Math.max(leg.to, taken));
    }
    journey.end(now);
    this.operations.add(journey, stage);
  }

  private waitOf({ message, source: stage }: Cause): Hop {
    const { store } = message!;
    return this.hop(
      `wait for delivery from ${store}${stage === store ? '' : ` to ${stage}`}`,
      stage,
      'queue',
    );
  }

  private hop(hop: string, at: string, part: Hop['part']): Hop {
    return this.hops.get(hop) ?? put(this.hops, hop, { hop, at, part });
  }

  private samples(): boolean {
    const { now } = this.world.kernel;
    if (now >= this.windowEnd) {
      const width = widthOf(this.period);
      this.windowEnd = (Math.floor(now / width) + 1) * width;
      [this.actionsBefore, this.actions] = [this.actions, 0];
    }
    const every = Math.ceil(Math.max(++this.actions, this.actionsBefore) / ACTIONS_PER_WINDOW);
    this.isComplete &&= every === 1;
    return this.actions % every === 0;
  }
}

function rootOf(span: Span): Span {
  let root = span;
  while (root.parent !== undefined) root = root.parent;
  return root;
}

/** Adds a copy that shares the children of a span, and ends at `until` at the latest. */
function addCopy(parent: Span, span: Span, until: Instant): Span {
  const { kind, name, node, hop, from, to, first, last } = span;
  const copy = Object.assign(new Span(kind, name, node, hop, from, parent, undefined), { first, last });
  copy.end(Math.max(from, Math.min(to, until)));
  return copy;
}
