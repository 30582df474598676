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

  /** Returns the serial number of the operation that begins, or `undefined` if it will not be kept. */
  choose(): number | undefined {
    const serial = this.offered++;
    return serial % this.every === 0 ? serial : undefined;
  }

  private isWanted({ choice: { serial } }: Span): boolean {
    return serial !== undefined && serial % this.every === 0;
  }

  offer(operation: Span): void {
    if (!this.isWanted(operation)) return;
    this.kept.push(operation);
    this.spans += sizeOf(operation);
    if (this.spans <= SPANS_MAX) return;
    this.every *= 2;
    this.kept = this.kept.filter((each) => this.isWanted(each));
    this.spans = sumOf(this.kept, sizeOf);
  }
}

const sizeOf = (span: Span): number => 1 + sumOf(childrenOf(span), sizeOf);
