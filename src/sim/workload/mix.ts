/**
 * Generates client operations. The type is chosen by weight and the key by popularity.
 *
 * Written values are unique within a client group, so that checkers can distinguish writes. Each choice uses one random
 * number.
 */

import { mapped } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import type { Classifier, KeyClasses } from '../../language/keys/classes.js';
import { keyPicker } from '../../language/keys/index.js';
import { ownKey, unownedKey } from '../../language/keys/own.js';
import type { Episode } from '../../model/episode.js';
import { type DeclareEpisode, RARE_SHARE } from '../../model/episode.js';
import type { RequestSpec } from '../../model/message.js';
import { DELETE, type OperationKinds } from '../../model/operations.js';
import { ReadAhead } from '../world/read-ahead.js';
import type { ClientGroup } from './client-group.js';
import { type RareClass, rareClassesOf } from './key-classes.js';

/** Operations without a value; all others carry a unique one. */
const WITHOUT_VALUE = [
  'read',
  'get',
  'request',
  'dequeue',
  'generate',
  'pop',
  'peek',
  'poll',
  'acquire',
  'release',
];

const KEYS_MAX = 64;

export interface Kind {
  readonly index: number;
  readonly f: string;
  readonly weight: number;
  readonly value: 'none' | 'new' | 'tombstone' | 'seen and new';
}

export function valueKindOf(f: string, kinds: OperationKinds): Kind['value'] {
  if (f === 'cas') return 'seen and new';
  if (WITHOUT_VALUE.includes(kinds.kindOf(f))) return 'none';
  return f === DELETE ? 'tombstone' : 'new';
}

export class Mix {
  /** Whether the mix includes `cas` operations, which need the values reported to {@link saw}. */
  readonly compares: boolean;
  private readonly kinds: readonly Kind[];
  private readonly only: Kind | undefined;
  private readonly draws: ReadAhead;
  private readonly key: () => number;
  /** Keys are drawn in batches, so that the processor overlaps their searches. */
  private readonly keys = [0];
  private taken = 1;
  private readonly keysMax: number;
  private readonly lastSeen = new Map<Json, Json>();
  private written = 0;
  /** Each rare operation is an episode. */
  private readonly rare: { readonly kind: Kind; readonly episode: Episode }[] = [];
  private forced: Kind | undefined = undefined;
  /** So is each operation on a key of a rare class. */
  private readonly rareKeys: { readonly kind: Kind; readonly of: RareClass; readonly episode: Episode }[] =
    [];
  private forcedKey: number | undefined = undefined;
  private classOf: Classifier | undefined = undefined;

  /** @param clients returns at least the number of clients in the scenario, whose own keys are never drawn */
  constructor(
    private readonly group: ClientGroup,
    stream: (purpose: string) => Stream,
    kinds: OperationKinds,
    clients = () => 0,
  ) {
    this.kinds = mapped(group.operations, ({ f, weight }, index) => ({
      index,
      f,
      weight,
      value: valueKindOf(f, kinds),
    }));
    this.only = this.kinds.length === 1 ? this.kinds[0] : undefined;
    this.compares = this.kinds.some(({ f }) => f === 'cas');
    this.draws = new ReadAhead(() => stream('operations'), this.toKinds.bind(this));
    const pick = keyPicker(group.keys, stream('keys'));
    const isPure = !stream('keys').isBranching && !('keyword' in group.keys) && group.keys.count < ownKey(0);
    this.keysMax = isPure ? KEYS_MAX : 1;
    this.key = group.keys.count < ownKey(0) ? pick : () => unownedKey(pick(), clients());
  }

  /** The next operation. `own` is the key of its client, if the group has `keys: own`. */
  next(own?: number): RequestSpec {
    const kind = this.nextKind();
    const key = own ?? this.nextKey(kind);
    return { f: kind.f, key, value: this.valueFor(kind, key) };
  }

  nextKind(): Kind {
    const kind = this.only ?? this.kinds[this.draws.take() | 0]!;
    return this.rare.length === 0 && this.forced === undefined ? kind : this.counted(this.forced ?? kind);
  }

  declareEpisodes(declare: DeclareEpisode, classes: KeyClasses): void {
    const forcing = (kind: Kind, key?: number) => () => {
      this.forced = kind;
      this.forcedKey = key;
      return true;
    };
    this.classOf = classes.of;
    for (const kind of this.kinds.filter(({ weight }) => weight > 0)) {
      const name = `operation ${kind.f}`;
      if (kind.weight <= RARE_SHARE)
        this.rare.push({ kind, episode: declare({ name, force: forcing(kind) }) });
      for (const of of rareClassesOf(this.group, classes.declared)) {
        const episode = declare({ name: `${name} of the class ${of.name}`, force: forcing(kind, of.key) });
        this.rareKeys.push({ kind, of, episode });
      }
    }
  }

  private counted(taken: Kind): Kind {
    this.forced = undefined;
    for (const { kind, episode } of this.rare) {
      episode.chanced(kind.weight);
      if (kind === taken) episode.occurred();
    }
    return taken;
  }

  /** Replaces uniform numbers by the indexes of kinds. */
  private toKinds(batch: number[]): void {
    const { kinds } = this;
    for (let k = 0; k < batch.length; k++) {
      let i = 0;
      for (let u = batch[k]!; i < kinds.length - 1 && u >= kinds[i]!.weight; i++) u -= kinds[i]!.weight;
      batch[k] = i;
    }
  }

  /** The key for an operation of this kind. */
  nextKey(kind: Kind): number {
    if (this.taken === this.keys.length) this.drawKeys();
    const key = this.keys[this.taken++]!;
    return this.rareKeys.length === 0 ? key : this.countedKey(kind, this.forcedKey ?? key);
  }

  private countedKey(taken: Kind, key: number): number {
    this.forcedKey = undefined;
    const name = this.classOf!(key);
    for (const { kind, of, episode } of this.rareKeys) {
      episode.chanced(kind.weight * of.share);
      if (kind === taken && of.name === name) episode.occurred();
    }
    return key;
  }

  private drawKeys(): void {
    const { keys } = this;
    if (keys.length < this.keysMax) keys.push(0);
    for (let i = 0; i < keys.length; i++) keys[i] = this.key();
    this.taken = 0;
  }

  valueFor({ value }: Kind, key: number): Json {
    if (value === 'none') return null;
    this.written++;
    // A tombstone must differ from the values that other client groups write.
    if (value === 'tombstone') return -this.written;
    return value === 'new' ? this.written : [this.lastSeen.get(key) ?? null, this.written];
  }

  /** Records the value that a client has read, which the next `cas` on the key will expect. */
  saw(key: Json, value: Json): void {
    this.lastSeen.set(key, value);
  }
}
