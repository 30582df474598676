/**
 * Follows the values that clients have deleted through all nodes that may hold a copy.
 *
 * A delete removes the values of its key whose writes were acknowledged before it began. Any other write may be ordered
 * after the delete. Watching changes nothing in the nodes.
 */
import { mapKeyOf } from '../../analysis/history/version-order.js';
import type { DeleteRecord, ErasureRecord } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { RequestSpec } from '../../model/message.js';
import type { StoredEntry } from '../../model/model.js';
import { DELETE } from '../../model/operations.js';
import type { Group, Node } from '../world/node.js';
import { watchSteps } from '../world/step-watch.js';
import type { World } from '../world/world.js';
import type { Recorder } from './recorder.js';

type Delete = { -readonly [K in keyof DeleteRecord]: DeleteRecord[K] } & { readonly beganAt: Instant };

interface Key {
  readonly key: Json;
  /** The values that no delete has removed. Two client groups can write the same one, so `open` counts its unacknowledged writes. */
  readonly written: Map<Json, { open: number; lastBeganAt: Instant }>;
  readonly deleted: Map<Json, Delete>;
}

/** A period in which a node holds a deleted value. */
interface Stay {
  readonly of: Delete;
  readonly from: Instant;
  readonly expiresAt: Instant;
}

interface Copy {
  readonly node: Node;
  readonly stays: Map<Key, Stay>;
  /** The position in the deleted keys at which the next step goes on. */
  next: number;
}

type Reader = (key: Json) => StoredEntry | undefined;

/**
 * After each step of a node, this many of the deleted keys are looked up in turn, and as many of those that it still
 * holds. With more keys, a change is noticed some steps later.
 */
const LOOKUPS_MAX = 32;

export class DeleteWatch {
  private readonly keys = new Map<Json, Key>();
  private readonly deletedKeys: Key[] = [];
  /** The deletes whose value was found in a copy. */
  private deletes = new Set<Delete>();
  private holders = new Set<Group>();
  private readonly copies: Copy[] = [];
  private readonly acknowledged: Delete[] = [];

  constructor(
    private readonly world: World,
    readonly client: string,
    private readonly groups: readonly Group[],
  ) {
    for (const group of groups.filter((each) => this.hasEntries(each) || each.model!.contents)) {
      const own = new Map(
        group.members.map((id): [number, Copy] => [
          id,
          { node: world.nodes[id]!, stays: new Map(), next: 0 },
        ]),
      );
      this.copies.push(...own.values());
      watchSteps(group, (id) => this.afterStep(own.get(id)!));
    }
  }

  /** Returns a recorder that also reports the writes and deletes of a client group. */
  recording(client: string, recorder: Recorder): Recorder {
    const onAcknowledged = new Map<number, (() => void) | undefined>();
    return {
      invoke: (process, request, ...times) => {
        const id = recorder.invoke(process, request, ...times);
        if (request.f !== DELETE) onAcknowledged.set(id, this.beginWrite(request));
        else if (client === this.client) onAcknowledged.set(id, this.beginDelete(request));
        return id;
      },
      complete(id, reported, ...rest) {
        if (reported === 'ok' || reported === 'degraded') onAcknowledged.get(id)?.();
        onAcknowledged.delete(id);
        recorder.complete(id, reported, ...rest);
      },
      record: () => recorder.record(),
    };
  }

  /** The last acknowledgement of a delete that began by `until`. */
  lastAt(until: Instant): Instant {
    return this.acknowledged.findLast(({ beganAt }) => beganAt <= until)?.at ?? -Infinity;
  }

  /** What has become of the deletes that began by `until`. It looks at all keys, but leaves the watch as it is. */
  record(until: Instant): ErasureRecord {
    const { deletes, holders, acknowledged } = this;
    const before = acknowledged.map(({ last }) => last);
    [this.deletes, this.holders] = [new Set(deletes), new Set(holders)];
    const copies = this.copies.map((copy) => ({ ...copy, stays: new Map(copy.stays) }));
    for (const copy of copies) this.examine(copy, this.deletedKeys);
    for (const { node, stays } of copies)
      for (const { of, from } of stays.values())
        of.last = { node: node.name, from, to: this.world.kernel.now, isOpen: true };
    const record = {
      client: this.client,
      deletes: [...this.deletes].flatMap(({ beganAt, ...each }) => (beganAt <= until ? each : [])),
      copies: this.groups.map((group) => ({
        group: group.name,
        model: group.model!.name,
        hasHeld: this.holders.has(group),
        // `contents` can have any form, so only a value that was found there shows that it was understood.
        isReadable: this.hasEntries(group) || this.holders.has(group),
      })),
    };
    for (const [i, last] of before.entries()) acknowledged[i]!.last = last;
    [this.deletes, this.holders] = [deletes, holders];
    return record;
  }

  private hasEntries({ model, members }: Group): boolean {
    const { entries } = model!;
    return (
      typeof entries === 'object' && (entries.isReadable?.(this.world.nodes[members[0]!]!.ctx.params) ?? true)
    );
  }

  private beginWrite({ f, key = null, value: sent = null }: RequestSpec): (() => void) | undefined {
    const value = f === 'cas' && Array.isArray(sent) ? sent[1] : sent;
    if (typeof value === 'object') return undefined;
    const id = mapKeyOf(key);
    const { written, deleted } =
      this.keys.get(id) ?? put(this.keys, id, { key, written: new Map(), deleted: new Map() });
    const write = written.get(value) ?? put(written, value, { open: 0, lastBeganAt: 0 });
    write.open++;
    write.lastBeganAt = this.world.kernel.now;
    deleted.delete(value);
    return () => write.open--;
  }

  private beginDelete({ key = null }: RequestSpec): (() => void) | undefined {
    const { kernel } = this.world;
    const beganAt = kernel.now;
    const known = this.keys.get(mapKeyOf(key));
    if (known === undefined) return undefined;
    const { written, deleted } = known;
    const values = new Set([...written].flatMap(([value, { open }]) => (open === 0 ? [value] : [])));
    const holding = this.copies.filter(({ node }) =>
      valuesIn(readerOf(node)(key)?.value).some((value) => values.has(value)),
    );
    for (const { node } of holding) this.holders.add(node.group);
    return () => {
      const removed = [...values].filter((value) => (written.get(value)?.lastBeganAt ?? Infinity) < beganAt);
      if (removed.length === 0) return;
      const done: Delete = { key, beganAt, at: kernel.now, last: undefined };
      this.acknowledged.push(done);
      if (holding.length > 0) this.deletes.add(done);
      if (deleted.size === 0) this.deletedKeys.push(known);
      for (const value of removed) {
        written.delete(value);
        deleted.set(value, done);
      }
      for (const copy of this.copies) this.examine(copy, [known]);
    };
  }

  private afterStep(copy: Copy): void {
    const { deletedKeys } = this;
    if (deletedKeys.length <= LOOKUPS_MAX || copy.node.state === undefined) {
      this.examine(copy, deletedKeys);
      return;
    }
    const keys: Key[] = [];
    for (const key of copy.stays.keys()) if (keys.push(key) === LOOKUPS_MAX) break;
    for (let i = 0; i < LOOKUPS_MAX; i++) {
      copy.next = (copy.next + 1) % deletedKeys.length;
      keys.push(deletedKeys[copy.next]!);
    }
    this.examine(copy, keys);
  }

  private examine({ node, stays }: Copy, keys: readonly Key[]): void {
    if (keys.length === 0) return;
    const { now } = this.world.kernel;
    const read = readerOf(node);
    for (const key of keys) {
      const entry = read(key.key);
      const of = oldestDelete(key, entry);
      const stay = stays.get(key);
      // A stay that goes on is added again, which moves it behind those that have waited longer for their turn.
      stays.delete(key);
      if (stay !== undefined && stay.of !== of) {
        const to = Math.min(now, stay.expiresAt);
        if (to > (stay.of.last?.to ?? stay.of.at))
          stay.of.last = { node: node.name, from: stay.from, to, isOpen: false };
      }
      if (of === undefined) continue;
      const expiresAt = now + node.clock.inVirtualTime(entry!.expiresIn ?? Infinity);
      stays.set(key, { of, from: stay?.of === of ? stay.from : now, expiresAt });
      this.deletes.add(of);
      this.holders.add(node.group);
    }
  }
}

function oldestDelete({ deleted }: Key, entry: StoredEntry | undefined): Delete | undefined {
  let oldest: Delete | undefined;
  for (const value of valuesIn(entry?.value)) {
    const found = deleted.get(value);
    if (found !== undefined && found.at < (oldest?.at ?? Infinity)) oldest = found;
  }
  return oldest;
}

/** The written values in a stored one, which may be a list, or a message or version with the field `value`. */
function valuesIn(stored: Json | undefined): readonly Json[] {
  if (stored === undefined || stored === null) return [];
  if (typeof stored !== 'object') return [stored];
  return Array.isArray(stored) ? stored.flatMap(valuesIn) : valuesIn((stored as { value?: Json }).value);
}

/** Without `entries`, a model's `contents` are taken as values by key, or as a list of keys with their values. */
function readerOf({ group: { model }, state, ctx }: Node): Reader {
  const { entries, contents } = model!;
  if (state === undefined) return () => undefined;
  if (typeof entries === 'object') return (key) => entries.get(state, key, ctx);
  const all = contents!(state) ?? {};
  const pairs = Array.isArray(all) ? all.filter(Array.isArray) : Object.entries(all);
  const values = new Map(pairs.map(([key, value]) => [String(mapKeyOf(key)), { value }]));
  return (key) => values.get(String(mapKeyOf(key)));
}
