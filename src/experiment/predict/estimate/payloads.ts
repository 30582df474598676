/** The mean sizes of the data in requests, responses and pushes, by the rules of `sim/world/wire/payloads.ts`. */

import { sumOf } from '../../../kernel/collect.js';
import { mean } from '../../../language/distributions/index.js';
import { followsSchedule } from '../../../model/extensions.js';
import type { OperationKinds } from '../../../model/operations.js';
import {
  carriesData,
  fetchesFor,
  type GroupSizes,
  isStoring,
  type Sizes,
  statedSize,
} from '../../../sim/world/wire/sizes.js';
import { atLeast, type Fetched, meanFetched } from './fetched-size.js';
import type { Member } from './groups.js';
import type { Payload, Visit } from './visit.js';
import type { DemandPosition } from './walk.js';

export class MeanPayloads {
  /** The mean size of the values that each group receives. */
  private readonly written = new Map<Member, number>();

  constructor(
    private readonly sizes: ReadonlyMap<string, GroupSizes>,
    private readonly kinds: OperationKinds,
  ) {}

  /** Takes the writes of the last pass, whose values the reads of the next pass return. */
  update(visits: readonly Visit[]): void {
    const rateOf = ({ source, ratio, items }: Visit) => source.mean * ratio * items;
    const writes = visits.filter(
      (each) =>
        each.payload.bytes * rateOf(each) > 0 && carriesData('requestSize', each.operation, this.kinds),
    );
    this.written.clear();
    for (const [group, own] of Map.groupBy(writes, (each) => each.group)) {
      const rate = sumOf(own, rateOf);
      this.written.set(group, sumOf(own, (each) => rateOf(each) * each.payload.bytes) / rate);
    }
  }

  ofRequest(at: DemandPosition, to: Member, f: string): Payload {
    const { group: from, operation, payload } = at.visit;
    const bytes = this.stated(to, 'requestSize', f) ?? this.passedOn(at, f);
    if (this.stated(to, 'responseSize', f) !== undefined) return { bytes };
    if (from.model === undefined) return { bytes, wanted: this.stated(from, 'responseSize', f) };
    return { bytes, wanted: fetchesFor(f, operation, this.kinds) ? payload.wanted : undefined };
  }

  /** The size of a successful response to a visit that has been evaluated. */
  ofResponse(visit: Visit): Fetched {
    const { group, operation, outcome } = visit;
    const { mayMiss, valueSize = 0 } = this.sizes.get(group.name)!;
    const stated = this.statedResponse(visit);
    if (stated !== undefined) return { found: stated, missing: mayMiss ? 0 : stated };
    if (!carriesData('responseSize', operation, this.kinds)) return NO_DATA;
    const { found, missing } = atLeast(outcome.fetched ?? NO_DATA, this.valuesReadBy(visit) ?? 0);
    return { found: found || (this.kinds.isRead(operation) ? valueSize : 0), missing: mayMiss ? 0 : missing };
  }

  ofPush(at: DemandPosition, sessions: string): number {
    return (
      this.stated({ name: sessions }, 'responseSize', 'push') ?? (this.ownBytes(at.visit) || meanFetched(at))
    );
  }

  /** The size of a response, if writes determine it. A cache also holds the values of its store. */
  private valuesReadBy(visit: Visit): number | undefined {
    const { group, operation, tally } = visit;
    if (!this.kinds.isRead(operation) || this.statedResponse(visit) !== undefined) return undefined;
    if (group.model?.kind === 'store') return this.written.get(group);
    const holders = tally.caches.length > 0 ? [group, ...tally.calls.map(({ to }) => to.group)] : [];
    return holders.map((each) => this.written.get(each)).find(Boolean);
  }

  /** The size of a request whose receiver states none. */
  private passedOn(at: DemandPosition, f: string): number {
    const { group, operation, payload } = at.visit;
    if (group.model === undefined) return this.stated(group, 'requestSize', f) ?? 0;
    if (!carriesData('requestSize', f, this.kinds)) return f === operation ? payload.bytes : 0;
    return this.ownBytes(at.visit) || (isStoring(f, this.kinds) ? meanFetched(at) : 0);
  }

  private statedResponse({ group, operation, items, payload }: Visit): number | undefined {
    const own = this.stated(group, 'responseSize', operation);
    return own === undefined ? payload.wanted : own * items;
  }

  /** A scheduled operation has the size that its group states. */
  private ownBytes({ group, operation, payload }: Visit): number {
    return (
      payload.bytes ||
      ((followsSchedule.of(group.model) && this.stated(group, 'requestSize', operation)) ?? 0)
    );
  }

  private stated({ name }: Pick<Member, 'name'>, key: keyof Sizes, f: string): number | undefined {
    const size = statedSize(this.sizes.get(name)!, key, f, this.kinds);
    return size && mean(size);
  }
}

export const NO_DATA: Fetched = { found: 0, missing: 0 };
