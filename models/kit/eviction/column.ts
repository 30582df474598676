/** Stores an extra number for each slot, outside the table’s entries. It takes no memory until it is written. */
export class Column {
  private values = new Float64Array(0);
  private readonly unset: number;

  constructor(unset = 0) {
    this.unset = unset;
  }

  get(slot: number): number {
    return slot < this.values.length ? this.values[slot]! : this.unset;
  }

  set(slot: number, value: number): void {
    if (slot >= this.values.length) {
      if (value === this.unset) return;
      const old = this.values;
      this.values = new Float64Array(2 * slot + 8).fill(this.unset);
      this.values.set(old);
    }
    this.values[slot] = value;
  }
}
