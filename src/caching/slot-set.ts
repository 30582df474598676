/** A set of slots that can be drawn from at random. All operations take constant time. */
import { Column } from './column.js';
import type { Slot } from './table.js';

export class SlotSet {
  readonly slots: Slot[] = [];
  private readonly positions = new Column(-1);

  has(slot: Slot): boolean {
    return this.positions.get(slot) >= 0;
  }

  add(slot: Slot): void {
    if (!this.has(slot)) this.positions.set(slot, this.slots.push(slot) - 1);
  }

  delete(slot: Slot): void {
    if (!this.has(slot)) return;
    const position = this.positions.get(slot);
    const last = this.slots.pop()!;
    if (last !== slot) this.slots[position] = last;
    this.positions.set(last, position);
    this.positions.set(slot, -1);
  }

  /** The set must not be empty. */
  draw(random: () => number): Slot {
    return this.slots[Math.floor(random() * this.slots.length)]!;
  }
}
