/**
 * Weighted balancing in which connection errors lower a member's weight, as measured for undici's `BalancedPool`.
 *
 * Only a new connection raises a weight. A member that has recovered therefore receives little traffic until it needs
 * more connections. Members are picked by interleaved weighted round robin, as in Linux Virtual Server.
 */
import type { Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Balance, Cause } from '../../model/policy.js';

type Penalties = Extract<Balance, { readonly kind: 'penalties' }>;

export function withPenalties(
  { weight, penalty, idle }: Penalties,
  members: readonly NodeId[],
  now: () => Instant,
) {
  const states = members.map((id) => ({ id, weight, connections: 0, inFlight: 0, usedAt: 0 }));
  const byId = new Map(states.map((state) => [state.id, state]));
  let turn = -1;
  let level = 0;
  const connected = (id: NodeId): void => {
    const state = byId.get(id);
    if (state === undefined || state.connections >= state.inFlight) return;
    state.connections++;
    state.weight = Math.min(weight, state.weight + penalty);
  };
  return {
    isFinal: true as const,
    /**
     * Picks the next member. Each round lowers a threshold and uses the members whose weight is at least that
     * threshold.
     */
    pick(): NodeId {
      for (;;) {
        turn = (turn + 1) % states.length;
        if (turn === 0) {
          const highest = states.reduce((most, state) => Math.max(most, state.weight), 1);
          level -= states.reduce((divisor, state) => gcd(divisor, state.weight), 0);
          if (level <= 0 || level > highest) level = highest;
        }
        if (states[turn]!.weight >= level) return states[turn]!.id;
      }
    },
    sent(id: NodeId): void {
      const state = byId.get(id);
      if (state !== undefined && state.inFlight++ === 0 && now() - state.usedAt >= idle)
        state.connections = 0;
    },
    ended(id: NodeId): void {
      const state = byId.get(id);
      if (state === undefined) return;
      state.inFlight--;
      state.usedAt = now();
    },
    prefer: connected,
    failed(id: NodeId, cause: Cause): undefined {
      if (cause !== 'refused') connected(id);
      const state = byId.get(id);
      if (state === undefined || (cause !== 'refused' && cause !== 'reset')) return;
      state.connections = cause === 'refused' ? 0 : state.connections - 1;
      state.weight = Math.max(1, state.weight - penalty);
    },
  };
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));
