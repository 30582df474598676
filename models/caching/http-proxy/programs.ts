/** Measured behaviour of real proxies that their configuration cannot change. */

import { NGINX_1_22, NGINX_1_30, NGINX_VERSIONS } from '../../kit/proxy-versions.js';

export const VARNISH = 'varnish@7.1';
export const SQUID = 'squid@5.7';
export const TRAFFICSERVER = 'trafficserver@9.2';

/** The values of `like`. */
export const PROGRAMS = ['none', VARNISH, ...NGINX_VERSIONS, SQUID, TRAFFICSERVER] as const;

export interface ProgramDefaults {
  /** The headers that the proxy ignores. */
  readonly ignores: readonly string[];
  /** The only statuses that the proxy ever stores, or `undefined` if it can store any status. */
  readonly statuses: readonly number[] | undefined;
  /** The statuses that are cached for `ttl` if the response has no `max-age`. */
  readonly byDefault: readonly number[];
  /** The lifetime of a response without `max-age`, as a fraction of the time since `last-modified` (RFC 9111 §4.2.2). */
  readonly heuristic: number;
  /** Whether the duration of the fetch counts towards the age (RFC 9111 §4.2.3). */
  readonly countsFetch: boolean;
  /** How the expiry time is rounded. Proxies that count whole seconds round it to the start or the end of the second. */
  readonly expires: 'exactly' | 'second begins' | 'second ends';
  /** The statuses that the proxy returns after a broken connection and after a timeout, in that order. */
  readonly failed: readonly [number, number];
  readonly blockBytes: number;
}

const RFC: ProgramDefaults = {
  ignores: [],
  statuses: undefined,
  byDefault: [200, 203, 204, 300, 301, 308],
  heuristic: 0.1,
  countsFetch: true,
  expires: 'exactly',
  failed: [502, 504],
  blockBytes: 1,
};

const NGINX: ProgramDefaults = {
  ...RFC,
  ignores: ['age', 'must-revalidate', 'last-modified'],
  byDefault: [200, 301, 302],
  countsFetch: false,
  expires: 'second ends',
  blockBytes: 4096,
};

export const PROGRAM_DEFAULTS: Readonly<Record<(typeof PROGRAMS)[number], ProgramDefaults>> = {
  none: RFC,
  [VARNISH]: {
    ...RFC,
    ignores: ['stale-if-error', 'must-revalidate', 'last-modified'],
    statuses: [200, 203, 204, 300, 301, 302, 307, 404, 410, 414],
    countsFetch: false,
    failed: [503, 503],
  },
  [NGINX_1_30]: NGINX,
  [NGINX_1_22]: NGINX,
  [SQUID]: {
    ...RFC,
    ignores: ['set-cookie', 'stale-while-revalidate'],
    statuses: [200, 203, 300, 301, 302, 307, 308, 410],
    heuristic: 0.2,
    expires: 'second begins',
  },
  [TRAFFICSERVER]: {
    ...RFC,
    ignores: ['set-cookie', 'stale-while-revalidate', 'stale-if-error', 'last-modified'],
    expires: 'second ends',
  },
};
