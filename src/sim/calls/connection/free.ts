/** The connections of a pool that have a free stream. No operation takes longer if the callee has more nodes. */
import { put } from '../../../kernel/collect.js';
import type { NodeId } from '../../../model/message.js';

interface Linked<C> {
  readonly to: NodeId;
  older: C | undefined;
  newer: C | undefined;
}

/** Keeps them in the order in which they were freed, for each node and for all together. */
export class FreeConnections<C extends Linked<C>> {
  private readonly byNode = new Map<NodeId, C[]>();
  private oldest: C | undefined = undefined;
  private newest: C | undefined = undefined;

  /** The most recently freed connection to this node, or to any node. */
  last(to: NodeId | undefined): C | undefined {
    return to === undefined ? this.newest : this.byNode.get(to)?.at(-1);
  }

  /** Removes the most recently freed connection to a node, if it passes the test. */
  take(to: NodeId, isWanted: (connection: C) => boolean): C | undefined {
    const list = this.byNode.get(to);
    if (list === undefined || list.length === 0 || !isWanted(list[list.length - 1]!)) return undefined;
    return this.unlink(list.pop()!);
  }

  /** Those to one node. */
  to(node: NodeId): readonly C[] {
    return this.byNode.get(node) ?? [];
  }

  push(connection: C): void {
    this.listOf(connection).push(connection);
    this.link(this.newest, connection);
    this.link(connection, undefined);
  }

  unshift(connection: C): void {
    this.listOf(connection).unshift(connection);
    this.link(connection, this.oldest);
    this.link(undefined, connection);
  }

  remove(connection: C): void {
    if (without(this.listOf(connection), connection)) this.unlink(connection);
  }

  private unlink(connection: C): C {
    this.link(connection.older, connection.newer);
    connection.older = undefined;
    connection.newer = undefined;
    return connection;
  }

  private listOf({ to }: C): C[] {
    return this.byNode.get(to) ?? put(this.byNode, to, []);
  }

  private link(older: C | undefined, newer: C | undefined): void {
    if (older === undefined) this.oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.newest = older;
    else newer.older = older;
  }
}

/** Removes an item, and returns whether it was there. */
export function without<T>(items: T[], item: T): boolean {
  const last = items.length - 1;
  const at = last >= 0 && items[last] === item ? last : items.lastIndexOf(item);
  if (at < 0) return false;
  if (at === last) items.pop();
  else items.splice(at, 1);
  return true;
}
