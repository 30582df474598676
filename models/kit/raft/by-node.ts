/** An array-backed map from node ids to values. It is used on hot paths, where a `Map` would be too slow. */
import { type NodeId, objectList } from '../../../src/model/index.js';

export class ByNode<T extends { readonly id: NodeId }> {
  /** The values, in the order in which they were added. */
  readonly all = objectList<T>();
  private readonly byId = objectList<T | undefined>();

  get(id: NodeId): T | undefined {
    return id < this.byId.length ? this.byId[id] : undefined;
  }

  has(id: NodeId): boolean {
    return this.get(id) !== undefined;
  }

  keys(): readonly NodeId[] {
    return this.all.map(({ id }) => id);
  }

  /** Adds a value. The map must not already contain the value's node. */
  add(value: T): void {
    while (this.byId.length <= value.id) this.byId.push(undefined);
    this.byId[value.id] = value;
    this.all.push(value);
  }

  delete(id: NodeId): void {
    const value = this.get(id);
    if (value === undefined) return;
    this.byId[id] = undefined;
    this.all.splice(this.all.indexOf(value), 1);
  }

  clear(): void {
    while (this.all.length > 0) this.byId[this.all.pop()!.id] = undefined;
  }
}
