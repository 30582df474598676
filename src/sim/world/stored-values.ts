/**
 * Tracks the current value of each key in the stores, so that a model can read it without sending a request.
 *
 * The current value is the newest version that a store has revealed, by acknowledging its write or by returning it to a
 * reader. If the store is linearizable, a read of that value can be ordered directly after the revealing operation, so
 * it never violates linearizability. Versions are ordered by the ranks of `ctx.version`. If a store reports no ranks,
 * they are ordered by the time at which they were first revealed.
 */
import { compareRanks, mapKeyOf, type Rank } from '../../analysis/history/version-order.js';
import type { Json } from '../../kernel/json.js';
import type { Reply, Request } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import { microOpsOf, TXN } from '../../model/transaction.js';

interface Version {
  readonly value: Json;
  rank: Rank;
  /** The session that wrote the value. It distinguishes a retry from another write of an equal value. */
  session: number | undefined;
}

interface Key {
  /** The versions by value, in the order in which they became known. In a list, each element is a version. */
  readonly versions: Map<Json, Version>;
  current: Version | undefined;
  isList: boolean;
}

const OVERWRITES = ['write', 'put', 'set'];

export class StoredValues {
  private readonly stores = new Map<string, Store>();
  private readonly sources = new Map<string, readonly Store[]>();

  constructor(private readonly kinds: OperationKinds) {}

  /** Declares the node groups in which `reader` looks for values. */
  addReader(reader: string, stores: readonly string[]): void {
    for (const name of stores) if (!this.stores.has(name)) this.stores.set(name, new Store(this.kinds));
    this.sources.set(
      reader,
      stores.map((name) => this.stores.get(name)!),
    );
  }

  /** The tracker of a node group, if some reader needs its values. */
  of(group: string): Store | undefined {
    return this.stores.get(group);
  }

  /** The current value of a key. Stores that only receive copies of the writes are ignored if another store serves reads. */
  read(reader: string, key: Json): Json {
    const stores = this.sources.get(reader) ?? [];
    const hasMain = stores.some(({ isRead, isWritten }) => isRead && isWritten);
    for (const store of stores) {
      const value = store.isWritten && (store.isRead || !hasMain) ? store.valueOf(key) : null;
      if (value !== null) return value;
    }
    return null;
  }
}

class Store {
  isRead = false;
  isWritten = false;
  private hasRanks = false;
  private revealed = 0;
  private readonly keys = new Map<Json, Key>();

  constructor(private readonly kinds: OperationKinds) {}

  valueOf(key: Json): Json {
    const { versions, current, isList } = this.keys.get(mapKeyOf(key)) ?? {};
    if (current === undefined || !isList) return current?.value ?? null;
    const elements = [...versions!.values()];
    return elements.slice(0, elements.indexOf(current) + 1).map(({ value }) => value);
  }

  /** Records a call of `ctx.version`. */
  ranked(key: Json, value: Json, rank: Rank): void {
    this.hasRanks = true;
    const { versions } = this.keyOf(key);
    const known = versions.get(mapKeyOf(value));
    if (known === undefined) versions.set(mapKeyOf(value), { value, rank, session: undefined });
    else if (compareRanks(rank, known.rank) > 0) known.rank = rank;
  }

  /** Records the versions that a response reveals. */
  responded(request: Request, status: Reply['status'], result: Json): void {
    const { key = null, value = null, session } = request;
    const f = this.kinds.kindOf(request.f);
    if (status === 'no' && f === 'cas') this.revealAll(key);
    if (status !== 'ok') return;
    if (f === TXN) {
      for (const [kind, key, value] of microOpsOf(request))
        if (kind === 'w' || kind === 'append') this.written(key, value, session, kind === 'append');
    } else if (f === 'cas' && Array.isArray(value)) this.written(key, value[1] ?? null, session, false);
    else if (f === 'delete') this.delete(key);
    else if (f === 'append' || OVERWRITES.includes(f) || this.isRanked(key, value))
      this.written(key, value, session, f === 'append');
    else {
      this.isRead = true;
      if (Array.isArray(result) && !this.isRanked(key, result))
        for (const element of result) this.reveal(key, element, undefined, true);
      else if (result !== null) this.reveal(key, result, undefined, false);
    }
  }

  private isRanked(key: Json, value: Json): boolean {
    return (
      this.hasRanks && value !== null && this.keys.get(mapKeyOf(key))?.versions.has(mapKeyOf(value)) === true
    );
  }

  private written(key: Json, value: Json, session: number, isList: boolean): void {
    this.isWritten = true;
    this.reveal(key, value, session, isList);
  }

  private delete(key: Json): void {
    const entry = this.keyOf(key);
    entry.current &&= { value: null, rank: entry.current.rank, session: undefined };
  }

  /** A failed compare-and-set shows that the value has changed, but not to which version. */
  private revealAll(key: Json): void {
    for (const { value } of this.keyOf(key).versions.values()) this.reveal(key, value, undefined, false);
  }

  private reveal(key: Json, value: Json, session: number | undefined, isList: boolean): void {
    const entry = this.keyOf(key);
    let version = entry.versions.get(mapKeyOf(value));
    if (!this.hasRanks) {
      const isRewritten = session !== undefined && (version?.session ?? session) !== session;
      if (version === undefined || isRewritten) version = { value, rank: [this.revealed++], session };
      version.session ??= session;
      entry.versions.set(mapKeyOf(value), version);
    }
    if (version === undefined) return;
    entry.isList ||= isList;
    if (entry.current === undefined || compareRanks(version.rank, entry.current.rank) > 0)
      entry.current = version;
    if (this.hasRanks && !entry.isList) forgetOld(entry);
  }

  private keyOf(key: Json): Key {
    let entry = this.keys.get(mapKeyOf(key));
    if (entry === undefined) {
      entry = { versions: new Map(), current: undefined, isList: false };
      this.keys.set(mapKeyOf(key), entry);
    }
    return entry;
  }
}

/** A version that has been replaced cannot become current again. A few stay, for responses that arrive late. */
const REPLACED_MAX = 16;

function forgetOld({ versions, current }: Key): void {
  if (versions.size <= REPLACED_MAX) return;
  for (const [name, { rank }] of versions) {
    if (versions.size <= REPLACED_MAX || compareRanks(rank, current!.rank) >= 0) return;
    versions.delete(name);
  }
}
