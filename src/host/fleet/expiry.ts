/**
 * Bounds what a queue leaves in Redis.
 *
 * BullMQ gives its keys no expiry, and removes old jobs only when another job ends. It stores the limit of events only
 * once, so a restart of Redis loses it.
 */
import type { QueueKeys } from 'bullmq';
import type { Cluster, Redis } from 'ioredis';

/** Redis deletes a job, and the keys of a queue, this many seconds after their last use. */
export const KEPT_S = 600;
/** Maximum number of events that Redis keeps. Events contain whole results, so the default of 10,000 is too high. */
export const EVENTS_MAX = 500;

/** The first key is the queue's metadata. The argument is the number of jobs among the keys. */
const TOUCH = `
redis.call('HSET', KEYS[1], 'opts.maxLenEvents', ${EVENTS_MAX})
for _, key in ipairs(KEYS) do
  if ARGV[1] ~= '0' or redis.call('TTL', key) == -1 then redis.call('EXPIRE', key, ${KEPT_S}) end
end`;

/**
 * Restores the limit of events, and renews the expiry of these jobs and of the queue. Without jobs, it only sets
 * missing expiries, so that an idle worker keeps no results alive.
 */
export function touchQueue(
  connection: Redis | Cluster,
  keys: QueueKeys,
  name: string,
  jobIds: readonly string[],
): Promise<unknown> {
  // BullMQ looks for stalled jobs when `stalled-check` has expired.
  const { meta, 'stalled-check': _, ...others } = keys.getKeys(name);
  const all = [meta!, ...Object.values(others), ...jobIds.map((id) => keys.toKey(name, id))];
  return connection.call('eval', [TOUCH, all.length, ...all, jobIds.length]);
}
