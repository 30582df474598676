/**
 * The workload `kafka`. Each session is a consumer with a position in each of its keys, and commits what it polls. The
 * operations have the form of Jepsen's histories.
 */
import { isList } from '../../../analysis/check/objects/value.js';
import { put } from '../../../kernel/collect.js';
import type { Json } from '../../../kernel/json.js';
import type { RequestSpec } from '../../../model/message.js';
import { type Form, INTEGER, listOf, mapOf } from './bodies.js';
import { skewedKeys } from './requests.js';
import {
  type Behaviour,
  type Exchange,
  FINAL_READS,
  type FinalSteps,
  type Source,
  type Workload,
} from './workload.js';

type Offsets = Map<string, number>;
type Polled = Readonly<Record<string, readonly (readonly [number, Json])[] | null>>;

/** The most keys that a consumer is assigned at once. */
const ASSIGNED_MAX = 8;

const PAIR: Form = {
  name: '[offset, message]',
  has: (pair) => isList(pair) && pair.length === 2 && INTEGER.has(pair[0]!),
};
const MESSAGES = mapOf(listOf(PAIR, `a list of ${PAIR.name}`));
const POLL: RequestSpec = { f: 'poll', value: [['poll']] };

export const kafka: Workload = {
  operations: [
    { f: 'send', weight: 0.47 },
    { f: 'poll', weight: 0.47 },
    { f: 'assign', weight: 0.06 },
  ],
  keys: skewedKeys(),
  check: 'kafka',
  start: (source) => new Consumers(source),
};

class Consumers implements Behaviour {
  /** For each session, the offsets from which it polls next. */
  private readonly positions = new Map<number, Offsets>();
  /** The highest offsets that were acknowledged, and that clients have tried to commit. */
  private readonly sent: Offsets = new Map();
  private readonly committed: Offsets = new Map();
  /** The keys that were drawn last. */
  private recent: readonly string[] = [];

  constructor(private readonly source: Source) {}

  adapt({ f, key: drawn }: RequestSpec, session: number): RequestSpec {
    if (f === 'poll' && this.positions.has(session)) return POLL;
    const [step] = this.source.keyspace.fill([[f === 'send' ? 'append' : 'r', drawn as number, null]]);
    const key = String(step![1]);
    this.recent = [key, ...this.recent.filter((each) => each !== key)].slice(0, ASSIGNED_MAX);
    return f === 'send' ? { f, value: [[f, key, step![2] as Json]] } : { f: 'assign', value: this.recent };
  }

  perform({ f, value }: RequestSpec, session: number): Exchange {
    const parts = isList(value) ? value : [];
    if (f === 'assign') return this.assign(parts.map(String), session);
    return f === 'poll' ? this.poll(session) : this.send(isList(parts[0]) ? parts[0] : []);
  }

  private *send([, key = '0', msg = null]: readonly Json[]): Exchange {
    const { offset } = yield { type: 'send', body: { key, msg }, reply: { offset: INTEGER } };
    raise(this.sent, String(key), offset as number);
    return [['send', key, [offset!, msg]]];
  }

  /** A new key is polled from offset 0, as Maelstrom's client does whatever the committed offset is. */
  private *assign(keys: readonly string[], session: number): Exchange {
    // A consumer that began at a higher offset would skip messages.
    const offsets: Form = {
      name: 'an object with an integer for each key, at most one more than the highest offset that was committed',
      has: (listed) =>
        mapOf(INTEGER).has(listed) &&
        Object.entries(listed as object).every(([key, at]) => at <= (this.committed.get(key) ?? 0) + 1),
    };
    yield { type: 'list_committed_offsets', body: { keys }, reply: { offsets } };
    const before = this.positions.get(session);
    this.positions.set(session, new Map(keys.map((key) => [key, before?.get(key) ?? 0])));
    return keys;
  }

  private *poll(session: number): Exchange {
    const positions = this.positions.get(session) ?? put(this.positions, session, new Map());
    const body = { offsets: Object.fromEntries(positions) };
    const polled = (yield { type: 'poll', body, reply: { msgs: MESSAGES } }).msgs as Polled;
    const highest: Offsets = new Map();
    for (const [key, pairs] of Object.entries(polled))
      for (const [offset] of pairs ?? []) raise(highest, key, offset);
    for (const [key, offset] of highest) raise(this.committed, key, offset);
    if (highest.size > 0)
      yield { type: 'commit_offsets', body: { offsets: Object.fromEntries(highest) }, reply: {} };
    for (const [key, offset] of highest) raise(positions, key, offset + 1);
    return [['poll', polled]];
  }

  /** Polls each key up to its last acknowledged message, and gives up if that makes no progress. */
  *finalReads(): FinalSteps {
    const all = [...this.sent.keys()];
    for (let i = 0; i < all.length; i += ASSIGNED_MAX) {
      const keys = all.slice(i, i + ASSIGNED_MAX);
      let positions: Offsets | undefined;
      for (let least = Infinity, tries = 0; least > 0;) {
        const { session } = yield positions === undefined ? { f: 'assign', value: keys } : POLL;
        const own = this.positions.get(session);
        positions = own?.has(keys[0]!) ? own : undefined;
        const left = positions === undefined ? Infinity : this.unpolled(keys, positions);
        if (left < least) [least, tries] = [left, 0];
        else if (++tries === FINAL_READS.tries) return;
        else yield FINAL_READS.pause;
      }
    }
  }

  private unpolled(keys: readonly string[], positions: Offsets): number {
    return keys.reduce((sum, key) => sum + Math.max(0, this.sent.get(key)! + 1 - positions.get(key)!), 0);
  }
}

function raise(offsets: Offsets, key: string, offset: number): void {
  offsets.set(key, Math.max(offsets.get(key) ?? offset, offset));
}
