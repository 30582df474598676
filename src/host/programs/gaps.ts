/**
 * Follows the errors that a program gets only in the simulation: for a native addon, and for a file that the scenario
 * does not list. The program may catch them. If it fails because of one, the run is inconclusive.
 */

const GAPS_MAX = 1000;
const STACK_FRAME = /\bat .*:\d+:\d+/;

export class Gaps {
  /** The gap to blame if the process ends during the current event. */
  recent: string | undefined;
  /** The descriptions by the message of their error. The oldest is forgotten first. */
  private readonly known = new Map<string, string>();

  get isEmpty(): boolean {
    return this.known.size === 0;
  }

  add(message: string, what: string): void {
    if (this.known.set(message, what).size > GAPS_MAX) this.known.delete(this.known.keys().next().value!);
  }

  /** The gap whose error the text quotes. Programs wrap and serialise errors, and only the message survives that. */
  quotedIn(text: string): string | undefined {
    for (const [message, what] of this.known) if (text.includes(message)) return what;
    return undefined;
  }

  /** Notes the program's output. Returns a gap whose error is printed with a stack, as frameworks do when a handler throws. */
  printed(text: string): string | undefined {
    const gap = this.quotedIn(text);
    this.recent = gap ?? this.recent;
    return STACK_FRAME.test(text) ? gap : undefined;
  }
}
