/** The key `connections` of a node group: how its nodes treat the connections of their callers. */
import type { Duration } from '../../kernel/time.js';
import { byDefault, field } from '../../language/field.js';
import { durationNotation } from '../../language/quantity-format.js';

export interface ServerConnections {
  readonly max: number;
  readonly idle: Duration;
  readonly keepAliveHint: boolean;
  readonly drain: Duration;
}

export const SERVER_DEFAULTS: ServerConnections = {
  max: Infinity,
  idle: Infinity,
  keepAliveHint: false,
  drain: 0,
};

export const connectionsFields = {
  max: byDefault(
    field({
      is: 'count',
      min: 1,
      unlimited: true,
      about: 'The number of connections and sessions that each node accepts. It refuses further ones.',
    }),
    'unlimited',
  ),
  idle: byDefault(
    field({
      is: 'duration',
      positive: true,
      unlimited: true,
      about:
        'The keep-alive timeout, after which a node closes a connection without a request. A request that is already on its way is reset. Sessions are never idle.',
    }),
    'unlimited',
  ),
  keepAliveHint: byDefault(
    field({
      is: 'flag',
      about: 'Whether the nodes announce `idle` to their callers, as with the header Keep-Alive.',
    }),
    false,
  ),
  drain: byDefault(
    field({
      is: 'duration',
      about:
        'The period over which a node that is being removed closes its sessions, at an even rate. It begins after `preStop`. The sessions that remain at the end of `gracePeriod` are closed at once.',
    }),
    '0s',
  ),
};

/** Returns the keys that differ from their defaults, as a scenario file writes them. */
export const printConnections = ({ max, idle, keepAliveHint, drain }: ServerConnections) => ({
  max: max === Infinity ? undefined : max,
  idle: idle === Infinity ? undefined : durationNotation(idle),
  keepAliveHint: keepAliveHint || undefined,
  drain: drain === 0 ? undefined : durationNotation(drain),
});
