/** A binary min-heap whose elements store their index, so that any of them can be removed in logarithmic time. */

/**
 * A heap element, ordered by `major` and then by `minor`. It is in at most one heap, and `place` is -1 while it is in
 * no heap.
 */
export interface Ranked {
  major: number;
  minor: number;
  place: number;
}

const precedes = (a: Ranked, b: Ranked): boolean =>
  a.major < b.major || (a.major === b.major && a.minor < b.minor);

export function insert<T extends Ranked>(heap: T[], element: T, major: number, minor: number): void {
  element.major = major;
  element.minor = minor;
  sift(heap, element, heap.push(element) - 1);
}

/** Removes an element from the heap. Does nothing if the element is in no heap. */
export function remove<T extends Ranked>(heap: T[], element: T): void {
  if (element.place < 0) return;
  const last = heap.pop()!;
  if (last !== element) sift(heap, last, element.place);
  element.place = -1;
}

function sift<T extends Ranked>(heap: T[], element: T, from: number): void {
  let at = from;
  for (;;) {
    let next = (at - 1) >> 1;
    if (at === 0 || !precedes(element, heap[next]!)) {
      next = 2 * at + 1;
      if (next + 1 < heap.length && precedes(heap[next + 1]!, heap[next]!)) next++;
      if (next >= heap.length || !precedes(heap[next]!, element)) break;
    }
    heap[at] = heap[next]!;
    heap[at]!.place = at;
    at = next;
  }
  heap[at] = element;
  element.place = at;
}
