/** Splits text into lines, whichever line ends it has. */

const LINE_END = /\r\n?|\n/;

export const linesOf = (text: string): string[] => text.split(text.includes('\r') ? LINE_END : '\n');

/** Splits a text that arrives in chunks. */
export class Lines {
  /** The start of a line whose end has not arrived. */
  rest = '';
  private endsInReturn = false;

  /** Returns the lines that the chunk completes. */
  add(chunk: string): string[] {
    const lines = linesOf(this.endsInReturn && chunk.startsWith('\n') ? chunk.slice(1) : chunk);
    if (chunk !== '') this.endsInReturn = chunk.endsWith('\r');
    lines[0] = this.rest + lines[0];
    this.rest = lines.pop()!;
    return lines;
  }
}
