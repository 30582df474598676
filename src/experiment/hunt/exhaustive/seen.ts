/** A set of 64-bit hashes, with open addressing. It takes 11 to 22 bytes for each. */

const LOAD_MAX = 0.75;

export class Seen {
  size = 0;
  private words = new Int32Array(2 * 1024);

  /** Returns whether the hash is new. */
  add(low: number, high: number): boolean {
    if (!insert(this.words, low, high || 1)) return false;
    if (2 * ++this.size > LOAD_MAX * this.words.length) this.grow();
    return true;
  }

  private grow(): void {
    const { words } = this;
    this.words = new Int32Array(2 * words.length);
    for (let i = 0; i < words.length; i += 2)
      if (words[i + 1] !== 0) insert(this.words, words[i]!, words[i + 1]!);
  }
}

function insert(words: Int32Array, low: number, high: number): boolean {
  const mask = words.length - 2;
  let i = (low << 1) & mask;
  for (; words[i + 1] !== 0; i = (i + 2) & mask) if (words[i] === low && words[i + 1] === high) return false;
  words[i] = low;
  words[i + 1] = high;
  return true;
}
