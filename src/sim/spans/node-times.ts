/** Adds up how the traced requests of each group spend their time. */

import type { NodeTimes } from '../../analysis/results/system.js';
import { put } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';
import { walkPath } from './critical-path.js';
import { isAbandoned, type Span } from './span.js';

const noTimes = () => ({ requests: 0, waiting: 0, working: 0, calling: 0, abandoned: 0 });

export class TimesByGroup {
  private readonly sums = new Map<string, ReturnType<typeof noTimes>>();

  add(visit: Span): void {
    const { weight } = visit.choice;
    if (weight === 0) return;
    const { name } = visit.node.group;
    const sums = this.sums.get(name) ?? put(this.sums, name, noTimes());
    let working = 0;
    walkPath(visit, 'own', ({ kind }, { part }, from, to) => {
      const time = (to - from) * weight;
      if (kind === 'call') sums.calling += time;
      else if (part === 'work') working += time;
      else sums.waiting += time;
    });
    sums.requests += weight;
    sums.working += working;
    if (isAbandoned(visit)) sums.abandoned += working;
  }

  means(): ReadonlyMap<string, NodeTimes> {
    return new Map(
      Array.from(this.sums, ([group, { requests, waiting, working, calling, abandoned }]) => [
        group,
        {
          waiting_ms: waiting / requests / MILLISECOND,
          working_ms: working / requests / MILLISECOND,
          calling_ms: calling / requests / MILLISECOND,
          abandoned: abandoned / working || 0,
        },
      ]),
    );
  }
}
