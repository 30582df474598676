/** A store that persists all of its 500 keys at each request, and a hunt for it. */
import { type AnyModel, defineModel, type Request } from '../../src/model/index.js';

/** A plain object of numbers, the same with integer keys, a plain object of small objects, or a `Map` of them. */
export type Layout = 'numbers' | 'integers' | 'objects' | 'map';

type Entry = number | null | { readonly value: number | null; readonly version: number };
type State = { readonly entries: Record<string, Entry> | Map<string, Entry> };

const KEYS = 500;

export const PERSISTING = `
duration: 2s
nodes:
  db: { model: persisting }
clients:
  app:
    count: 3
    target: db
    arrivals: constant(60/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(${KEYS})
expect: [ linearizable(app) ]
hunt: { faults: 2..2, network: as-is, workload: as-is }
`;

export function persistingStore(layout: Layout): AnyModel {
  const nameOf = (key: unknown) => (layout === 'integers' ? `${key}` : `key-${key}`);
  function write({ entries }: State, key: unknown, value: number | null, version: number): void {
    const entry = layout === 'numbers' || layout === 'integers' ? value : { value, version };
    if (entries instanceof Map) entries.set(nameOf(key), entry);
    else entries[nameOf(key)] = entry;
  }
  function read({ entries }: State, key: unknown): number | null {
    const entry = entries instanceof Map ? entries.get(nameOf(key)) : entries[nameOf(key)];
    return (typeof entry === 'object' ? entry?.value : entry) ?? null;
  }
  return defineModel({
    name: 'persisting',
    about: 'a store that persists its whole state at each request',
    source: 'made up',
    leavesOut: 'replication',
    params: {},
    init(saved): State {
      if (saved !== undefined)
        return layout === 'map' ? { entries: new Map(saved as [string, Entry][]) } : (saved as State);
      const state = { entries: layout === 'map' ? new Map() : {} };
      for (let key = 0; key < KEYS; key++) write(state, key, null, 0);
      return state;
    },
    on: {
      request(state, request: Request, ctx) {
        if (request.f === 'write') write(state, request.key, request.value as number, ctx.wallClock());
        // Version 0.2.0 refuses a `Map`, so both builds get its entries.
        ctx.persist(layout === 'map' ? [...(state.entries as Map<string, Entry>)] : state);
        ctx.ok(request, read(state, request.key));
      },
    },
  });
}
