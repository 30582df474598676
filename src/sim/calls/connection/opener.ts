/**
 * Opens connections in the background, one after another, for a pool with `keepTrying`.
 *
 * A handshake belongs to no request. The requests wait in order for any connection, whether it is new or has been freed.
 */
import { MILLISECOND } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';
import type { Backoff, PooledConnection } from '../../../model/policy.js';
import { Pauses } from '../backoff.js';
import type { Attempt, Edge } from '../edge.js';
import type { Engine } from '../engine.js';

/** The pause after a failed handshake, unless the policy sets `reconnect`. */
const DEFAULT_PAUSE: Backoff = { kind: 'constant', base: 250 * MILLISECOND };

interface OpenerPort {
  readonly edge: Edge;
  readonly spec: PooledConnection;
  isBelowMin(): boolean;
  /** Begins a handshake. The pool reports its end with `reset` or `pause`. */
  logIn(to: NodeId): void;
}

export class Opener {
  readonly waiting = new Set<Attempt>();
  /** Whether a handshake or a pause is in progress. */
  private isBusy = false;
  private pauses: Pauses | undefined = undefined;

  constructor(
    private readonly pool: OpenerPort,
    private readonly engine: Engine,
    /** The node to which the next connection goes. */
    readonly target: () => NodeId,
  ) {}

  /** Begins a handshake if one is needed. This never shortens a pause. */
  wake(): void {
    if (this.isBusy) return;
    this.isBusy = this.waiting.size > 0 || this.pool.isBelowMin();
    if (this.isBusy) this.pool.logIn(this.target());
    else this.reset();
  }

  /** Ends a handshake that is not repeated. */
  reset(): void {
    this.isBusy = false;
    this.pauses = undefined;
  }

  /** Ends a failed handshake, and repeats it later. */
  pause(): void {
    const { edge, spec } = this.pool;
    const { reconnect } = edge.shared;
    this.pauses ??= new Pauses(reconnect.kind === 'none' ? DEFAULT_PAUSE : reconnect, edge);
    const pause = Math.min(this.pauses.next(), spec.capPause ? spec.connectTimeout : Infinity);
    this.engine.later(edge, Math.max(MILLISECOND, pause), () => {
      this.isBusy = false;
      this.wake();
    });
  }
}
