/** Tells reads from writes, for the standard operation names and for the names that a scenario declares. */

/** The scenario's top-level key `operations`, such as `{ view: 'read', upload: 'write' }`. */
export type DeclaredOperations = Readonly<Record<string, 'read' | 'write'>>;

/** The standard names of operations without side effects. */
export const READS: readonly string[] = ['read', 'r', 'get', 'peek'];

/** The operation with which clients delete a record. A store without it receives a write, whose value is the tombstone. */
export const DELETE = 'delete';

/** The meaning of operation names in one scenario. */
export class OperationKinds {
  /** All operations without side effects: the standard names, followed by the declared ones. */
  readonly reads: readonly string[];
  /** Whether the scenario declares no operation. */
  readonly isEmpty: boolean;
  private readonly declared: ReadonlyMap<string, string>;

  constructor(declared: DeclaredOperations = {}) {
    this.declared = new Map(Object.entries(declared));
    this.isEmpty = this.declared.size === 0;
    this.reads = [...new Set([...READS, ...Object.keys(declared).filter((f) => declared[f] === 'read')])];
  }

  /** Returns `read` or `write` for a declared name. Any other name is returned unchanged. */
  kindOf(f: string): string {
    return this.isEmpty ? f : (this.declared.get(f) ?? f);
  }

  /** Whether the operation has no side effects, so that it may be cached and repeated. */
  isRead(f: string): boolean {
    return f === 'read' || this.reads.includes(f);
  }

  /** Whether the list contains the operation, or the kind that it is declared as. */
  isIn(list: readonly string[], f: string): boolean {
    return list.includes(f) || list.includes(this.kindOf(f));
  }

  /** Extends a list of accepted operations by the declared names whose kind is in the list. */
  extend(accepted: readonly string[]): readonly string[] {
    return [...new Set([...accepted, ...[...this.declared.keys()].filter((f) => this.isIn(accepted, f))])];
  }
}

/** The maximum depth of nested calls, which stops endless recursion. The call of a client has the depth 0. */
export const CALL_DEPTH_MAX = 100;
