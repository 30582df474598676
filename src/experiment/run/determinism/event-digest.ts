/** Hashes the events of a watched kernel, which the digest of a run does not cover. */
import { createDigest } from '../../../kernel/digest.js';
import type { Kernel } from '../../../kernel/kernel.js';
import type { WatchedEvent } from '../../../kernel/watched.js';

export class EventDigest {
  private readonly digest = createDigest();
  private kernel: Kernel | undefined;

  /** Adds an event with its time, its nodes and the kind of its message. */
  note({ what, a, b, payload }: WatchedEvent, kernel: Kernel): void {
    this.kernel = kernel;
    this.digest.event(kernel.now, what, a, b);
    this.digest.name(kindOf(kernel.describerOf(what)?.carries?.(a, b, payload)));
  }

  /** A 32-bit hash of the events and the client operations so far. */
  glance(): number {
    return this.digest.glance() ^ (this.kernel?.digest.glance() ?? 0);
  }
}

/** The kind of the message that an event carries, or an empty text. */
export function kindOf(carried: unknown): string {
  const kind = (carried as { readonly kind?: unknown } | undefined)?.kind;
  return typeof kind === 'string' ? kind : '';
}
