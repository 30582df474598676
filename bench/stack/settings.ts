/**
 * Translates the settings of a scenario into those of the real system. The overlay, the experiments and Foretell's remedies
 * all pass through this table, so that the real system cannot differ from the simulated one by a slip of the hand.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

/** The source folder, also when this module runs from `dist`. */
export const FOLDER = fileURLToPath(new URL('.', import.meta.url)).replace(/dist\/(bench\/stack\/)$/, '$1');

/** Values by their paths in a scenario, as the option `--set` takes them. */
export type Changes = Readonly<Record<string, unknown>>;

export const OVERLAY: Changes = parse(readFileSync(`${FOLDER}overlay.yaml`, 'utf8'));

export interface Settings {
  readonly webCount: number;
  readonly failTimeoutMs: number;
  readonly pool: { readonly size: number; readonly queueLimit?: number; readonly queueTimeoutMs?: number };
  readonly pricingSockets: number;
  readonly ttlMs: number;
  /** 0 is unlimited, as in PostgreSQL. */
  readonly lockTimeoutMs: number;
  readonly alterRetryMs: number;
  readonly keys: { readonly count: number; readonly hotShare: number };
  readonly timeoutMs: number;
  readonly attempts: number;
  /** Full jitter. A base of 0 retries at once. */
  readonly backoff: { readonly baseMs: number; readonly capMs: number };
  /** The retries that each operation earns. */
  readonly retryShare: number;
}

/** A setting or a value that the real system does not have. */
export class NoMapping extends Error {}

function matched(pattern: RegExp, text: string): readonly string[] {
  const groups = pattern.exec(text)?.slice(1);
  if (groups === undefined) throw new NoMapping(`the real system cannot take the value ${text}`);
  return groups;
}

const wholeOf = (text: string) => Number(matched(/^(\d+)$/, text)[0]);

function msOf(text: string): number {
  const [number, unit] = matched(/^([\d.]+)(ms|s)$/, text);
  return Number(number) * (unit === 's' ? 1000 : 1);
}

function poolOf(text: string): Settings['pool'] {
  const [size, limit, timeout] = matched(
    /^pool\((\d+)(?:, queueLimit=(\d+))?(?:, queueTimeout=(\S+))?\)$/,
    text,
  );
  return {
    size: Number(size),
    ...(limit && { queueLimit: Number(limit) }),
    ...(timeout && { queueTimeoutMs: msOf(timeout) }),
  };
}

function keysOf(text: string): Settings['keys'] {
  const [all, withHot, percent = 0] = matched(/^(?:uniform\((\d+)\)|hot\((\d+), 1, (\d+)%\))$/, text);
  return { count: Number(all ?? withHot), hotShare: Number(percent) / 100 };
}

function backoffOf(text: string): Settings['backoff'] {
  const [base = '0s', cap = '0s'] = matched(/^(?:none|full-jitter\((\S+), (\S+)\))$/, text);
  return { baseMs: msOf(base), capMs: msOf(cap) };
}

const MAPPING: { readonly [Key in keyof Settings]: readonly [string, (text: string) => Settings[Key]] } = {
  webCount: ['nodes.web.count', wholeOf],
  failTimeoutMs: ['nodes.nginx.params.failTimeout', msOf],
  pool: ['nodes.web.calls.postgresql.limit', poolOf],
  pricingSockets: ['nodes.web.calls.pricing.limit', (text) => Number(matched(/^pool\((\d+)\)$/, text)[0])],
  ttlMs: ['nodes.redis.params.ttl', msOf],
  lockTimeoutMs: [
    'nodes.postgresql.params.migration.alter.lockTimeout',
    (text) => (text === 'unlimited' ? 0 : msOf(text)),
  ],
  alterRetryMs: ['nodes.postgresql.params.migration.alter.retryAfter', msOf],
  keys: ['clients.users.keys', keysOf],
  timeoutMs: ['clients.users.timeout', msOf],
  attempts: ['clients.users.attempts', wholeOf],
  backoff: ['clients.users.backoff', backoffOf],
  retryShare: [
    'clients.users.budget',
    (text) => Number(matched(/^(?:none|share\(([\d.]+)%\))$/, text)[0] ?? Infinity) / 100,
  ],
};

/** The defaults of the real programs, which apply unless the overlay or an experiment has a value. */
const DEFAULTS: Changes = {
  [MAPPING.lockTimeoutMs[0]]: 'unlimited',
  [MAPPING.alterRetryMs[0]]: '1s',
  [MAPPING.attempts[0]]: 1,
  [MAPPING.backoff[0]]: 'none',
  [MAPPING.retryShare[0]]: 'none',
};

/** The settings of the overlay with these changes. Throws {@link NoMapping} instead of ignoring a change. */
export function settingsOf(changes: Changes = {}): Settings {
  const unmapped = Object.keys(changes).find((path) => !Object.values(MAPPING).some(([own]) => own === path));
  if (unmapped !== undefined) throw new NoMapping(`the real system has no setting for ${unmapped}`);
  const values = { ...DEFAULTS, ...OVERLAY, ...changes };
  const entries = Object.entries(MAPPING).map(([key, [path, read]]) => [key, read(String(values[path]))]);
  return Object.fromEntries(entries);
}
