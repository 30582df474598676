/** Samples operations for export. A short run keeps all; a longer run keeps every second, fourth, … operation. */
import { sumOf } from '../../kernel/collect.js';
import { childrenOf, type Span } from './span.js';

/** Maximum number of spans, counted when their operations end. */
export const SPANS_MAX = 30_000;

export class Sample {
  kept: Span[] = [];
  every = 1;
  private offered = 0;
  private spans = 0;

  offer(operation: Span): void {
    if (this.offered++ % this.every !== 0) return;
    this.kept.push(operation);
    this.spans += sizeOf(operation);
    if (this.spans <= SPANS_MAX) return;
    this.every *= 2;
    this.kept = this.kept.filter((_, i) => i % 2 === 0);
    this.spans = sumOf(this.kept, sizeOf);
  }
}

const sizeOf = (span: Span): number => 1 + sumOf(childrenOf(span), sizeOf);
