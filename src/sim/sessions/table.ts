/**
 * The state of all sessions of a client group, in typed arrays of 28 bytes for each session.
 *
 * Sessions are numbered in the order of their keys, so the receivers of a push are one range of numbers.
 */
import { countHolding } from '../../kernel/collect.js';
import type { Stream } from '../../kernel/random.js';
import { type Keys, keyPicker } from '../../language/keys/index.js';
import type { Route } from './routes.js';

/** Values of `route` for a session without a connection. An absent session has not begun, or has ended. */
export const DISCONNECTED = -1;
export const ABSENT = -2;

export class SessionTable {
  readonly key: Float64Array;
  /** The index of the client in its group. */
  readonly client: Int32Array;
  /** The id of the route, or a negative value. */
  readonly route: Int32Array;
  /** When the session connected or, while it is disconnected, when its connection stopped working. NaN if it had none. */
  readonly since: Float64Array;
  /** The position among the members of the route. */
  private readonly position: Int32Array;

  constructor(
    readonly count: number,
    keys: Keys,
    draw: Stream,
    pickClient: () => number,
  ) {
    this.key = keysOf(count, keys, draw);
    this.client = new Int32Array(count).map(pickClient);
    this.route = new Int32Array(count).fill(ABSENT);
    this.since = new Float64Array(count).fill(Number.NaN);
    this.position = new Int32Array(count);
  }

  /** The number of the first session whose key is not below `key`. */
  firstOf(key: number): number {
    return countHolding(this.count, (i) => this.key[i]! < key);
  }

  join(session: number, route: Route): void {
    this.route[session] = route.id;
    this.position[session] = route.members.push(session) - 1;
  }

  leave(session: number, route: Route): void {
    const last = route.members.pop()!;
    const position = this.position[session]!;
    if (last !== session) {
      route.members[position] = last;
      this.position[last] = position;
    }
    route.departures++;
    this.route[session] = DISCONNECTED;
  }
}

/** Draws one key from each of `count` equal parts of the distribution, so that a key has its expected number of sessions. */
function keysOf(count: number, keys: Keys, draw: Stream): Float64Array {
  let next: number | undefined;
  const pick = keyPicker(keys, () => {
    const drawn = next ?? draw();
    next = undefined;
    return drawn;
  });
  const all = new Float64Array(count).map((_, i) => {
    next = (i + 0.5) / count;
    return pick();
  });
  return all.sort();
}
