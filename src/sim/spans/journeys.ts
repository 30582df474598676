/**
 * Traces the way from an action to the end of the work that it caused, through the stores in between.
 *
 * A journey is joined from the traces of its legs when it ends. The later legs are traced if the action is in the sample.
 */

import { edgeName } from '../../analysis/format.js';
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { Request } from '../../model/message.js';
import type { Node } from '../world/node.js';
import type { Cause, JourneyObserver, Stored } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import type { Operations } from './operations.js';
import { type Hop, isOpen, Span, stepOf, UNWEIGHTED } from './span.js';
import type { Visits } from './visits.js';

/** The value of `Cause.traced` for an action that is not in the sample. */
const SKIPPED = null;

export class Journeys implements JourneyObserver {
  private readonly hops = new Map<string, Hop>();

  constructor(
    private readonly world: WorldView,
    private readonly visits: Visits,
    readonly operations: Operations,
  ) {}

  reached(node: Node, { id, f }: Request, cause: Cause, stored: Stored | undefined): void {
    const { visits } = this;
    let visit = visits.causeAt(node, id);
    if (cause.traced === undefined) {
      const isFollowed =
        cause.message === undefined ? visit?.choice.weight : cause.message.publishedBy.traced;
      if (isFollowed) visit ??= visits.begin(node, f, visits.expect(id, undefined, UNWEIGHTED));
      cause.traced = isFollowed ? rootOf(visit!) : SKIPPED;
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
    const { name, node, choice } = legs[0]!.traced as Span;
    const at = edgeName({ from: node.group.name, to: stage });
    const hop = this.hop(`between the stages of ${at}`, at, 'network');
    const journey = new Span('call', name, node, hop, legs[0]!.since, undefined, undefined, choice);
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
