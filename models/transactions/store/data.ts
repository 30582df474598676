/** The durable state of a shard: a state machine over the records of its log. */
import type { Json } from '../../../src/model/index.js';
import { SESSIONS_MAX } from '../../kit/key-value.js';

export interface Commit {
  readonly at: number;
  /** As in the transaction's `Conflicts`. */
  readonly overwrittenAt: number;
}

export interface Version extends Commit {
  readonly value: Json;
}

/** The answer to a session's latest request. */
export interface Answer {
  readonly session: number;
  readonly sequence: number;
  readonly asked: Json;
  readonly status: 'ok' | 'no' | 'abort' | 'fail';
  /** The result, or the reason. */
  readonly value: Json;
}

type Writes = readonly (readonly [key: Json, value: Json])[];

export interface Prepared {
  readonly kind: 'prepare';
  readonly id: number;
  readonly at: number;
  readonly writes: Writes;
  readonly locks: readonly (readonly [key: Json, isExclusive: boolean])[];
  /** Keys with a read mark; see `ssi.ts`. */
  readonly marked: readonly Json[];
}

export type LogRecord =
  | Prepared
  | { readonly kind: 'resolve'; readonly id: number; readonly commit: Commit | undefined }
  /** The coordinator's decision, with the writes at its own shard. */
  | {
      readonly kind: 'commit';
      readonly id: number;
      readonly commit: Commit;
      readonly writes: Writes;
      readonly others: readonly { readonly shard: number; readonly finished: readonly number[] }[];
      readonly answer: Answer;
    }
  /** Logged so that a late copy of the request cannot commit after the client heard of the abort. */
  | { readonly kind: 'abort'; readonly id: number; readonly answer: Answer };

export interface Data {
  /** The versions of each key, oldest first. */
  readonly rows: Map<Json, Version[]>;
  readonly prepared: Map<number, Prepared>;
  /** By participant's shard: the commits that it may still ask for. */
  readonly commits: readonly Map<number, Commit>[];
  readonly answers: Map<number, Answer>;
  /** The latest timestamp in the log. */
  clock: number;
}

/** A key keeps at least this many versions. A transaction that needs an older one aborts. */
const VERSIONS_KEPT = 1000;
const ABSENT: Version = { at: 0, overwrittenAt: Infinity, value: null };
const NEVER_WRITTEN = [ABSENT];

export const emptyData = (shards: number): Data => ({
  rows: new Map(),
  prepared: new Map(),
  commits: Array.from({ length: shards }, () => new Map()),
  answers: new Map(),
  clock: 0,
});

/** A copy with only the latest version of each key. */
export const copyOf = ({ rows, prepared, commits, answers, clock }: Data): Data => ({
  rows: new Map(Array.from(rows, ([key, versions]) => [key, versions.slice(-1)])),
  prepared: new Map(prepared),
  commits: commits.map((each) => new Map(each)),
  answers: new Map(answers),
  clock,
});

export const latest = ({ rows }: Data, key: Json): Version => rows.get(key)?.at(-1) ?? ABSENT;

/** The version that a snapshot sees, or with `offset` 1 the next one; `undefined` if there is none. */
export function versionAt({ rows }: Data, key: Json, snapshot: number, offset = 0): Version | undefined {
  const versions = rows.get(key) ?? NEVER_WRITTEN;
  let i = versions.length - 1;
  while (i >= 0 && versions[i]!.at > snapshot) i--;
  return versions[i + offset];
}

export function apply(data: Data, record: LogRecord): void {
  if (record.kind === 'prepare') {
    data.prepared.set(record.id, record);
    data.clock = Math.max(data.clock, record.at);
  } else if (record.kind === 'resolve') {
    if (record.commit !== undefined) install(data, data.prepared.get(record.id)!.writes, record.commit);
    data.prepared.delete(record.id);
  } else remember(data, record.answer);
  if (record.kind !== 'commit') return;
  install(data, record.writes, record.commit);
  for (const { shard, finished } of record.others) {
    data.commits[shard]!.set(record.id, record.commit);
    for (const id of finished) data.commits[shard]!.delete(id);
  }
}

function install(data: Data, writes: Writes, { at, overwrittenAt }: Commit): void {
  data.clock = Math.max(data.clock, at);
  for (const [key, value] of writes) {
    const version = { at, overwrittenAt, value };
    const versions = data.rows.get(key);
    if (versions === undefined) data.rows.set(key, [ABSENT, version]);
    else if (versions.push(version) > 2 * VERSIONS_KEPT) versions.splice(0, VERSIONS_KEPT);
  }
}

/** Keeps the answer for repeated requests. Beyond the maximum, the least recently used session is dropped. */
export function remember({ answers }: Data, answer: Answer): void {
  if (answer.sequence < (answers.get(answer.session)?.sequence ?? 0)) return;
  answers.delete(answer.session);
  answers.set(answer.session, answer);
  if (answers.size > SESSIONS_MAX) answers.delete(answers.keys().next().value!);
}
