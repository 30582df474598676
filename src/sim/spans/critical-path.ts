/**
 * The critical path of a span: for each instant, the activity that was delaying the span's completion.
 *
 * Walks back from the end, always into the child that ended last. Z. Zhang et al., "CRISP: Critical Path Analysis of
 * Large-Scale Microservice Architectures", USENIX ATC 2022. Work that outlasts its parent is cut off there, so a
 * timeout is charged to the place where the request was stuck.
 */
import type { Instant } from '../../kernel/time.js';
import type { Hop, Span } from './span.js';

/** Receives the segments of the critical path in reverse order. Together they cover the span's duration. */
export type OnPath = (span: Span, hop: Hop, from: Instant, to: Instant) => void;

/** @param depth With `own`, a nested call counts as one period. With `whole`, the path continues into nested calls. */
export function walkPath(span: Span, depth: 'own' | 'whole', on: OnPath, until: Instant = span.to): void {
  let hop = span.silence ?? span.hop;
  let at = until;
  let { last } = span;
  while (at > span.from) {
    while (last !== undefined && last.from >= at) last = last.before;
    const child = awaited(last, at);
    const end = child === undefined ? span.from : Math.min(child.to, at);
    if (end < at) on(span, hop, end, at);
    if (child === undefined) return;
    if (depth === 'own' && child.kind === 'call') on(child, child.hop, child.from, end);
    else walkPath(child, depth, on, end);
    hop = span.hop;
    at = child.from;
  }
}

/**
 * Returns the child span that its parent was waiting for at time `at`. It prefers a child that ended exactly then, and
 * otherwise takes the child that ended last.
 */
function awaited(last: Span | undefined, at: Instant): Span | undefined {
  let best: Span | undefined;
  for (let child = last; child !== undefined; child = child.before) {
    // Skip cancelled children. A hedged request that loses ends at the same instant as the one that wins.
    if (child.to === at && child.outcome !== 'cancelled') return child;
    if (best === undefined || child.to > best.to) best = child;
  }
  return best;
}
