/** The durable state of a shard: a state machine over the records of its log. */
import type { Json } from '../../../src/model/index.js';
import { SESSIONS_MAX } from '../key-value.js';

export interface Commit {
  readonly at: number;
  /** The earliest commit that overwrote a value that this transaction read; see `Conflicts`. */
  readonly overwrittenAt: number;
}

export interface Version extends Commit {
  readonly value: Json;
  /** The sequence number of this version among the key's versions. */
  readonly number: number;
  older: Version | undefined;
}

/** The response to a session's latest request. */
export interface SessionResponse {
  readonly session: number;
  readonly sequence: number;
  readonly requestValue: Json;
  readonly status: 'ok' | 'no' | 'abort' | 'deadlock' | 'fail' | 'stale';
  /** The result of the request, or the reason why it did not commit. */
  readonly value: Json;
}

export type Writes = readonly {
  readonly key: Json;
  readonly value: Json;
  /** The size of a bulk call. */
  readonly items?: number;
}[];

export interface Prepared {
  readonly kind: 'prepare';
  readonly id: number;
  readonly at: number;
  readonly writes: Writes;
  readonly locks: readonly { readonly key: Json; readonly isExclusive: boolean }[];
  /** The keys that the transaction has read, which serializable snapshot isolation tracks (see `ssi.ts`). */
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
      readonly response: SessionResponse;
    }
  /**
   * An abort. It is logged so that a late duplicate of the request cannot commit after the client has seen the abort.
   */
  | { readonly kind: 'abort'; readonly id: number; readonly response: SessionResponse };

export interface Data {
  /** The latest version of each key. */
  readonly rows: Map<Json, Version>;
  readonly keepsVersions: boolean;
  prepared: Map<number, Prepared>;
  /** For each participant shard, the commits that it may still inquire about. */
  commits: readonly Map<number, Commit>[];
  readonly responses: Map<number, SessionResponse>;
  /** The latest timestamp in the log. */
  clock: number;
}

/**
 * The minimum number of versions that are kept per key for snapshot reads. A transaction that needs an older version
 * aborts.
 */
const VERSIONS_KEPT = 1000;
const ABSENT: Version = { at: 0, overwrittenAt: Infinity, value: null, number: 0, older: undefined };

export const emptyData = (shards: number, keepsVersions: boolean): Data => ({
  keepsVersions,
  rows: new Map(),
  prepared: new Map(),
  commits: Array.from({ length: shards }, () => new Map()),
  responses: new Map(),
  clock: 0,
});

/** Copies the data, keeping only the latest version of each key. */
export const copyOf = ({ keepsVersions, rows, prepared, commits, responses, clock }: Data): Data => ({
  keepsVersions,
  rows: new Map(
    keepsVersions ? Array.from(rows, ([key, version]) => [key, { ...version, older: undefined }]) : rows,
  ),
  prepared: new Map(prepared),
  commits: commits.map((each) => new Map(each)),
  responses: new Map(responses),
  clock,
});

export const latestVersion = ({ rows }: Data, key: Json): Version => rows.get(key) ?? ABSENT;

/** Returns the version that a snapshot sees, or `undefined` if that version has been discarded. */
export function versionAt(data: Data, key: Json, snapshot: number): Version | undefined {
  let version: Version | undefined = latestVersion(data, key);
  while (version !== undefined && version.at > snapshot) version = version.older;
  return version;
}

/** The oldest version that the snapshot does not see, if any. */
export function versionAfter(data: Data, key: Json, snapshot: number): Version | undefined {
  let version = latestVersion(data, key);
  while (version.older !== undefined && version.older.at > snapshot) version = version.older;
  return version.at > snapshot ? version : undefined;
}

export function apply(data: Data, record: LogRecord): void {
  if (record.kind === 'prepare') {
    data.prepared.set(record.id, record);
    data.clock = Math.max(data.clock, record.at);
  } else if (record.kind === 'resolve') {
    if (record.commit !== undefined) install(data, data.prepared.get(record.id)!.writes, record.commit);
    data.prepared.delete(record.id);
  } else remember(data, record.response);
  if (record.kind !== 'commit') return;
  install(data, record.writes, record.commit);
  for (const { shard, finished } of record.others) {
    data.commits[shard]!.set(record.id, record.commit);
    for (const id of finished) data.commits[shard]!.delete(id);
  }
}

function install(data: Data, writes: Writes, { at, overwrittenAt }: Commit): void {
  data.clock = Math.max(data.clock, at);
  for (const { key, value } of writes) {
    const older = data.keepsVersions ? latestVersion(data, key) : undefined;
    const version = { at, overwrittenAt, value, number: (older?.number ?? 0) + 1, older };
    data.rows.set(key, version);
    if (version.number % VERSIONS_KEPT === 0) prune(version);
  }
}

function prune(newest: Version): void {
  let last = newest;
  while (last.older !== undefined && newest.number - last.number < VERSIONS_KEPT) last = last.older;
  if (last.older !== undefined) last.older = undefined; // the check avoids writing to the shared `ABSENT`
}

/**
 * Stores a response so that a retry of the request can receive it. Beyond `SESSIONS_MAX` sessions, the least recently
 * used session is dropped.
 */
export function remember({ responses }: Pick<Data, 'responses'>, response: SessionResponse): void {
  if (response.sequence < (responses.get(response.session)?.sequence ?? 0)) return;
  // Maintain the LRU order only once the table is half full, because reinserting is slow.
  if (responses.size > SESSIONS_MAX / 2) responses.delete(response.session);
  responses.set(response.session, response);
  if (responses.size > SESSIONS_MAX) responses.delete(responses.keys().next().value!);
}
