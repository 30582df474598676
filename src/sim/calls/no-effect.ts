/** Finds the properties of a call policy that cannot take effect. */
import { durationNotation } from '../../language/quantity-format.js';
import type { Balance, Connection, Eject, Policy } from '../../model/policy.js';
import { FREE_CONNECTION, isPooled, lacksHeartbeat } from './connection.js';
import { withTimeoutOfDeadline } from './defaults.js';

/** What is known about the calls besides their policy. */
export interface Usage {
  /** Number of nodes that are called; `Infinity` if unknown. */
  readonly members: number;
  /** Whether the caller may repeat calls although the policy has one attempt. */
  readonly repeats: boolean;
}

export interface Unused {
  readonly key: 'retry' | 'backoff' | 'budget' | 'pushback' | 'eject' | 'hedge' | 'connection';
  readonly needs: string;
  readonly hint: string;
}

export function unusedIn(policy: Partial<Policy>, { members, repeats }: Usage): readonly Unused[] {
  const { like = 'none', attempts = 1, retry, backoff, budget, pushback, hedge, eject } = policy;
  // gRPC's hedging policy obeys pushback, and its configuration may have a budget.
  const hedgesOnFailure = hedge?.kind === 'after' && hedge.onFailure;
  const forRetries = [
    // With `like`, `retry` matters even without retries, because the rule also affects how failures are passed
    // upstream.
    (retry === 'safe' || retry === 'failed') && like === 'none' && !hedgesOnFailure && ('retry' as const),
    backoff !== undefined && backoff.kind !== 'none' && ('backoff' as const),
    budget !== undefined && budget.kind !== 'none' && !hedgesOnFailure && ('budget' as const),
    pushback !== undefined && pushback.kind !== 'ignore' && !hedgesOnFailure && ('pushback' as const),
  ].filter((key) => key !== false);
  const needs = 'more than one attempt';
  const unused: Unused[] = (attempts > 1 || repeats ? [] : forRetries).map((key) => ({
    key,
    needs,
    hint: `set attempts to 2 or more, or remove ${key}`,
  }));
  const ejection = eject && whyNeverEjects(eject, members, policy.balance);
  if (ejection !== undefined) unused.push({ key: 'eject', ...ejection });
  const hedging = whyNeverHedges(policy);
  if (hedging !== undefined) unused.push({ key: 'hedge', ...hedging });
  const connecting = whyArgumentIsUnused(policy);
  if (connecting !== undefined) unused.push({ key: 'connection', ...connecting });
  return unused;
}

function whyArgumentIsUnused({ connection, limit }: Partial<Policy>): Omit<Unused, 'key'> | undefined {
  if (connection === undefined) return undefined;
  if (lacksHeartbeat(connection))
    return {
      needs: 'the argument heartbeat next to heartbeatTimeout',
      hint: 'add heartbeat=10s to send pings, or remove heartbeatTimeout',
    };
  return isPooled(connection) && limit?.kind === 'pool' && connection.min > limit.size
    ? {
        needs: `a min of at most ${limit.size}, which is the size of the pool`,
        hint: 'lower min, or raise the size under limit',
      }
    : undefined;
}

/** The connection of a policy, without the arguments that have no effect. */
export function connectionInEffect({ connection, limit }: Partial<Policy>): Connection | undefined {
  if (connection === undefined) return undefined;
  return {
    ...connection,
    ...(lacksHeartbeat(connection) && { heartbeatTimeout: FREE_CONNECTION.heartbeatTimeout }),
    ...(isPooled(connection) && limit?.kind === 'pool' && { min: Math.min(connection.min, limit.size) }),
  };
}

function whyNeverHedges(policy: Partial<Policy>): Omit<Unused, 'key'> | undefined {
  const { hedge, timeout = Infinity, deadline = Infinity } = withTimeoutOfDeadline(policy);
  const end = Math.min(timeout, deadline);
  if (hedge?.kind !== 'after' || hedge.onFailure || hedge.delay < end) return undefined;
  const limit = timeout < deadline ? 'timeout' : 'deadline';
  return {
    needs: `a delay shorter than the ${limit} of ${durationNotation(end)}`,
    hint: `shorten the hedge delay or lengthen the ${limit}, because the call ends before the hedged request is sent`,
  };
}

function whyNeverEjects(eject: Eject, members: number, balance?: Balance): Omit<Unused, 'key'> | undefined {
  if (eject.kind === 'none') return undefined;
  if (balance?.kind === 'primary')
    return {
      needs: 'a balancer that has a choice of nodes',
      hint: 'balance: primary sends every request to the primary; remove eject, or use read-replicas',
    };
  if (eject.members > members)
    return {
      needs: `a group of at least ${eject.members} nodes (the argument members)`,
      hint: `add the argument members=${members} to eject, to match the size of the group`,
    };
  if (eject.max === 0)
    return {
      needs: 'a value above 0% for the argument max',
      hint: 'raise max, which limits the percentage of nodes that may be ejected',
    };
  if (eject.kind === 'share')
    return eject.share < 1
      ? undefined
      : { needs: 'a share below 100%', hint: 'a node is ejected only if its failure rate exceeds the share' };
  // Samuelson's inequality: none of n values is more than sqrt(n - 1) standard deviations from their mean.
  const most = Math.sqrt(members - 1);
  return eject.deviations < most
    ? undefined
    : {
        needs: `a threshold below ${most.toFixed(2)} standard deviations`,
        hint: `lower the threshold or use share(…), because a node in a group of ${members} cannot deviate that far from the mean`,
      };
}
