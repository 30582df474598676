/**
 * Histories for the checker benchmarks: atomic objects, with clients that overlap at random.
 *
 * The incorrect histories have one stale read near the end, or two dequeues that return values in the wrong order.
 */

import type { Json, Operation } from '../src/analysis/history/history.js';
import { numbers } from './mulberry.js';

export interface Atom {
  call(serial: number): { f: string; input: Json };
  /** The result; `undefined` if the operation is refused. */
  execute(f: string, input: Json): Json | undefined;
}

/** The sequence restarts for each history, so the histories are reproducible. */
let random = numbers(0);

export function registerAtom(values: number | 'distinct', withCas: boolean): () => Atom {
  return () => {
    let value: Json = null;
    const fresh = (serial: number) => (values === 'distinct' ? serial : random(values));
    return {
      call(serial) {
        const kind = random(withCas ? 3 : 2);
        if (kind === 0) return { f: 'read', input: null };
        return kind === 1
          ? { f: 'write', input: fresh(serial) }
          : { f: 'cas', input: [fresh(serial), fresh(serial)] };
      },
      execute(f, input) {
        if (f === 'read') return value;
        if (f === 'write') value = input;
        else {
          const [expected, next] = input as readonly Json[];
          if (expected !== value) return undefined;
          value = next as Json;
        }
        return input;
      },
    };
  };
}

export function kvAtom(): Atom {
  let value = '';
  return {
    call(serial) {
      const f = ['get', 'get', 'append', 'append', 'put'][random(20) === 0 ? 4 : random(4)] as string;
      return { f, input: f === 'get' ? null : `x ${serial} y` };
    },
    execute(f, input) {
      if (f === 'get') return value;
      value = f === 'put' ? (input as string) : value + input;
      return input;
    },
  };
}

export function listAtom(): Atom {
  let list: readonly Json[] = [];
  return {
    call: (serial) => (random(4) === 0 ? { f: 'read', input: null } : { f: 'append', input: serial }),
    execute(f, input) {
      if (f === 'read') return list;
      list = [...list, input];
      return input;
    },
  };
}

export function setAtom(): Atom {
  const elements: Json[] = [];
  return {
    call: (serial) => (random(20) === 0 ? { f: 'read', input: null } : { f: 'add', input: serial }),
    execute(f, input) {
      if (f === 'read') return [...elements];
      elements.push(input);
      return input;
    },
  };
}

export function queueAtom(): Atom {
  const items: Json[] = [];
  return {
    call: (serial) => (random(2) === 0 ? { f: 'enqueue', input: serial } : { f: 'dequeue', input: null }),
    execute(f, input) {
      if (f === 'dequeue') return items.shift() ?? null;
      items.push(input);
      return input;
    },
  };
}

export interface Shape {
  readonly clients: number;
  readonly operations: number;
  readonly infoPercent: number;
  readonly keys: number;
  readonly staleRead: boolean;
  readonly swap?: boolean;
}

interface Active {
  readonly operation: Operation;
  readonly lost: boolean;
  result: Json | undefined;
  executed: boolean;
}

export function generate(shape: Shape, atom: () => Atom): Operation[] {
  random = numbers(7);
  const atoms = Array.from({ length: shape.keys }, atom);
  const active: (Active | undefined)[] = Array.from({ length: shape.clients }, () => undefined);
  const done: Operation[] = [];
  let position = 0;
  for (let started = 0, busy = 0; started < shape.operations || busy > 0;) {
    const client = random(shape.clients);
    const one = active[client];
    if (one === undefined) {
      if (started === shape.operations) continue;
      const key = random(shape.keys);
      const operation: Operation = {
        id: started,
        process: client,
        ...(atoms[key] as Atom).call(started++),
        key,
        output: null,
        outcome: 'info',
        start: position,
        end: Infinity,
        invokedAt: position++,
        completedAt: undefined,
      };
      active[client] = {
        operation,
        lost: random(100) < shape.infoPercent,
        result: undefined,
        executed: false,
      };
      busy++;
    } else if (!one.executed) {
      one.executed = true;
      if (one.lost && random(2) === 0) continue;
      one.result = (atoms[one.operation.key as number] as Atom).execute(one.operation.f, one.operation.input);
    } else {
      active[client] = undefined;
      busy--;
      const end = position++;
      if (one.lost) done.push(one.operation);
      else if (one.result !== undefined)
        done.push({ ...one.operation, outcome: 'ok', output: one.result, end });
    }
  }
  done.sort((a, b) => a.start - b.start);
  if (shape.swap === true) return withSwap(done);
  return shape.staleRead ? withStaleRead(done) : done;
}

/** Makes a read near the end return the value of an early read. */
function withStaleRead(operations: readonly Operation[]): Operation[] {
  const isRead = ({ f, outcome }: Operation) => (f === 'read' || f === 'get') && outcome === 'ok';
  const late = operations.findLastIndex((one, at) => at < operations.length * 0.95 && isRead(one));
  const key = (operations[late] as Operation).key;
  const early = operations.find((one, at) => at > operations.length * 0.1 && isRead(one) && one.key === key);
  return operations.map((one, at) => (at === late ? { ...one, output: (early as Operation).output } : one));
}

/** Swaps the results of two dequeues that are far apart, near the end of the history. */
function withSwap(operations: readonly Operation[]): Operation[] {
  const took = ({ f, output }: Operation) => f === 'dequeue' && output !== null;
  const at = operations.findIndex((each, index) => index > operations.length * 0.95 && took(each));
  const early = operations[at] as Operation;
  const late = operations.find(
    (each) => took(each) && each.key === early.key && each.start > early.end + 1000,
  ) as Operation;
  const swapped = new Map([
    [early, late.output],
    [late, early.output],
  ]);
  return operations.map((each) => ({ ...each, output: swapped.get(each) ?? each.output }));
}
