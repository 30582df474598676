/**
 * A copy of a node's state, which finds the changes that a handler has made.
 *
 * The state may consist of objects, arrays, maps and sets, and is only read. Functions are ignored.
 */
import type { Change, PathPart } from './step.js';

const DEPTH_MAX = 8;
/** A list or set of at most this many plain values is reported as one change, not item by item. */
const SMALL_MAX = 8;
/** In a collection with more entries than this, only the newest entries are checked for in-place changes. */
const SEARCHED_MAX = 128;
/** In a long list, only this many of the newest items are checked, because such a list is usually a log. */
const SEARCHED_IN_LIST = 16;
/** For a collection with more entries than this, only the size is compared. */
const ENTRIES_MAX = 2000;

/** Stands for a collection that is too large to copy. */
export class Omitted {
  constructor(readonly size: number) {}
}

/** The copy of an object or collection. `source` is the original. */
class Branch {
  readonly children = new Map<unknown, unknown>();
  /** The children in their order at the last comparison. Reading them by position is much faster than a lookup. */
  readonly keys: unknown[] = [];
  readonly copies: unknown[] = [];
  /** For a long list, its items at the last comparison. */
  items: readonly unknown[] = [];
  constructor(
    readonly shape: 'record' | 'list' | 'map' | 'set',
    public source: object,
  ) {}
}

export class Mirror {
  private root: unknown;
  private readonly path: PathPart[] = [];
  private readonly changed = new Set<object>();
  private readonly ancestors: object[] = [];

  /** @param isForeign whether an object belongs to the simulator, so that it is no part of the state */
  constructor(
    state: unknown,
    private readonly isForeign: (value: object) => boolean,
  ) {
    this.root = this.refresh(undefined, state, undefined);
  }

  /** Brings the copy up to date, and returns the differences. */
  update(state: unknown): Change[] {
    const changes: Change[] = [];
    this.changed.clear();
    this.root = this.refresh(this.root, state, changes);
    return changes;
  }

  /** The state at the last comparison. */
  copy(): unknown {
    return plain(this.root);
  }

  private refresh(old: unknown, live: unknown, changes: Change[] | undefined): unknown {
    if (typeof live === 'function') return this.replace(old, undefined, changes);
    if (!isObject(live)) return this.replace(old, live, changes);
    if (this.path.length > DEPTH_MAX || this.ancestors.includes(live) || this.isForeign(live))
      return this.replace(old, undefined, changes);
    const [shape, size] = shapeOf(live);
    if (size > ENTRIES_MAX)
      return old instanceof Omitted && old.size === size
        ? old
        : this.replace(old, new Omitted(size), changes);
    if (!(old instanceof Branch) || old.shape !== shape)
      return this.replace(old, this.fill(new Branch(shape, live), live, size, undefined), changes);
    // An object that is reachable along two paths reports its changes only once.
    if (changes === undefined || (old.source === live && this.changed.has(live)))
      return this.fill(old, live, size, undefined);
    const { length } = changes;
    if (isWhole(old, live, size)) this.fillWhole(old, live, size, changes);
    else this.fill(old, live, size, changes);
    if (changes.length > length) this.changed.add(live);
    return old;
  }

  private fillWhole(old: Branch, live: object, size: number, changes: Change[]): void {
    const inner: Change[] = [];
    const before = plain(old);
    this.fill(old, live, size, inner);
    if (inner.length > 0) changes.push({ path: [...this.path], before, after: plain(old) });
  }

  private replace(old: unknown, copy: unknown, changes: Change[] | undefined): unknown {
    if (!Object.is(old, copy))
      changes?.push({ path: [...this.path], before: plain(old), after: plain(copy) });
    return copy;
  }

  private fill(branch: Branch, live: object, size: number, changes: Change[] | undefined): Branch {
    const { children, shape, keys, copies } = branch;
    const isLog = Array.isArray(live) && size > SEARCHED_MAX;
    let seen = 0;
    if (isLog)
      while (
        seen < Math.min(size, branch.items.length) - SEARCHED_IN_LIST &&
        live[seen] === branch.items[seen]
      )
        seen++;
    if (isLog || branch.items.length > 0) branch.items = isLog ? live.slice() : [];
    const visit = (value: unknown, key: unknown) => {
      const at = seen++;
      const isInPlace = shape !== 'list' && at < keys.length && keys[at] === key;
      const old = isInPlace ? copies[at] : children.get(key);
      if (!isInPlace) {
        keys[at] = key;
        copies[at] = old;
      }
      const isOld = size - at > (isLog ? SEARCHED_IN_LIST : SEARCHED_MAX);
      if (
        old instanceof Branch
          ? old.source === value && (isOld || isCurrent(old))
          : old === value && children.has(key)
      )
        return;
      this.path.push(shape === 'record' ? (key as string) : { key, isIndex: shape === 'list' });
      copies[at] = this.refresh(old, value, changes);
      children.set(key, copies[at]);
      this.path.pop();
    };
    if (shape === 'list' && size > 0) this.realign(children, (live as unknown[])[0], changes);
    this.ancestors.push(live);
    if (shape === 'record') for (const key of Object.keys(live)) visit(Reflect.get(live, key), key);
    else if (shape === 'list') for (let i = seen; i < size; i++) visit((live as unknown[])[i], i);
    else (live as Map<unknown, unknown>).forEach(visit);
    this.ancestors.pop();
    branch.source = live;
    if (keys.length > seen) keys.length = copies.length = seen;
    if (children.size > seen) this.removeMissing(branch, changes);
    return branch;
  }

  /**
   * If items were removed from the front of a list, reports only their removal, and not the shift of the other items.
   */
  private realign(children: Branch['children'], first: unknown, changes: Change[] | undefined): void {
    const isFirst = (copy: unknown) => copy instanceof Branch && copy.source === first;
    if (!isObject(first) || children.size < 2 || isFirst(children.get(0))) return;
    const copies = [...children.values()];
    const taken = copies.findIndex(isFirst);
    if (taken < 0) return;
    children.clear();
    for (const [key, copy] of copies.entries())
      if (key >= taken) children.set(key - taken, copy);
      else
        changes?.push({
          path: [...this.path, { key, isIndex: true }],
          before: plain(copy),
          after: undefined,
        });
  }

  private removeMissing({ children, shape, source }: Branch, changes: Change[] | undefined): void {
    for (const [key, old] of children) {
      const isPresent =
        shape === 'record'
          ? Object.hasOwn(source, key as string)
          : shape === 'list'
            ? (key as number) < (source as unknown[]).length
            : (source as Set<unknown>).has(key);
      if (isPresent) continue;
      this.path.push(shape === 'record' ? (key as string) : { key, isIndex: shape === 'list' });
      this.replace(old, undefined, changes);
      this.path.pop();
      children.delete(key);
    }
  }
}

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** A fast test for small records and lists, of which a step changes very few. If it fails, the copy may still be current. */
function isCurrent({ shape, keys, copies, source }: Branch): boolean {
  if (keys.length > SEARCHED_MAX) return false;
  let size = 0;
  if (Array.isArray(source)) {
    for (; size < source.length; size++) if (!isCopy(copies[size], source[size])) return false;
  } else if (shape !== 'record') return false;
  else
    for (const key in source) {
      if (keys[size] !== key || !isCopy(copies[size], source[key as keyof object])) return false;
      size++;
    }
  return size === keys.length;
}

const isCopy = (copy: unknown, live: unknown): boolean =>
  copy === live || (copy instanceof Branch && copy.source === live && isCurrent(copy));

function shapeOf(live: object): readonly [Branch['shape'], size: number] {
  if (Array.isArray(live) || (ArrayBuffer.isView(live) && 'length' in live))
    return ['list', (live as unknown[]).length];
  if (live instanceof Map) return ['map', live.size];
  return live instanceof Set ? ['set', live.size] : ['record', Object.keys(live).length];
}

/** Whether a value is reported as one change: a few plain values, or an operation or message that replaces another. */
function isWhole({ shape, children, source }: Branch, live: object, size: number): boolean {
  if (shape === 'record')
    return source !== live && ['f', 'kind'].some((name) => children.has(name) || name in live);
  if (shape === 'map' || Math.max(size, children.size) > SMALL_MAX) return false;
  return ![...children.values(), ...(live as Iterable<unknown>)].some(isObject);
}

/** Converts a copy to ordinary objects and collections. */
function plain(copy: unknown): unknown {
  if (!(copy instanceof Branch)) return copy;
  const entries = [...copy.children].map(([key, value]) => [key, plain(value)] as const);
  const values = entries.map(([, value]) => value);
  if (copy.shape === 'record') return Object.fromEntries(entries);
  return copy.shape === 'map' ? new Map(entries) : copy.shape === 'set' ? new Set(values) : values;
}
