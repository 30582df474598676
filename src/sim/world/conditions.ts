/**
 * Records how often each coverage condition (`ctx.sometimes`) was reached, and which faults were active at the time.
 */

import type { ConditionRecord, DISK_EVENTS } from '../../analysis/run-record.js';
import { mapped, objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';

interface Condition {
  readonly group: string;
  readonly condition: string;
  times: number;
  during: readonly string[];
}

export type DiskEvent = (typeof DISK_EVENTS)[number];

export class Conditions {
  /** The kind of each active fault. */
  private readonly active = objectList<string>();
  private last = never('', '');
  private readonly groups = new Map<string, Condition[]>();

  /** Registers conditions with a count of 0, so that conditions that are never reached can be reported. */
  declare(group: string, conditions: readonly string[]): void {
    this.groups.set(
      group,
      mapped(conditions, (name) => never(group, name)),
    );
  }

  /** A condition was reached in the group. */
  reached(group: string, condition: string, times = 1): void {
    const { last } = this;
    const found = last.condition === condition && last.group === group ? last : this.find(group, condition);
    this.last = found;
    found.times += times;
    if (this.active.length > 0) this.noteFaults(found);
  }

  private find(group: string, condition: string): Condition {
    const found = this.groups.get(group)?.find((each) => each.condition === condition);
    if (found === undefined)
      invariant(false, `"${condition}" is not declared in the sometimes list of the model of ${group}`);
    return found;
  }

  private noteFaults(found: Condition): void {
    for (const kind of this.active)
      if (!found.during.includes(kind)) found.during = [...found.during, kind].sort();
  }

  /** Records a disk event at a node of the group. Unlike conditions, disk events need not be declared. */
  recordDiskEvent(group: string, event: DiskEvent): void {
    const conditions = this.groups.get(group);
    invariant(conditions !== undefined, `group ${group} declared its conditions`);
    if (!conditions.some(({ condition }) => condition === event)) conditions.push(never(group, event));
    this.reached(group, event);
  }

  faultBegins(kind: string): void {
    this.active.push(kind);
  }

  faultEnds(kind: string): void {
    const at = this.active.indexOf(kind);
    invariant(at >= 0, 'a fault ends once, after it has begun');
    this.active.splice(at, 1);
  }

  records(): readonly ConditionRecord[] {
    const records: ConditionRecord[] = [];
    return mapped(records.concat(...this.groups.values()), ({ group, condition, times, during }) => ({
      group,
      condition,
      times,
      during,
    }));
  }
}

const never = (group: string, condition: string): Condition => ({ group, condition, times: 0, during: [] });
