/** The messages that a command sends to the MCP server that started it, as JSON lines on stdout. */
import type { Block } from '../../../reports/pages/page.js';
import type { Advised } from '../../analysis/results/advice.js';

export interface Answer {
  /** The text that a terminal would show. */
  readonly summary: string;
  /** The leading blocks. A command that writes no report has none. */
  readonly blocks: readonly Block[];
  readonly advised: Advised | undefined;
  /** Whether a time limit or an interrupt stopped any work other than the search for a remedy. */
  readonly cutShort: boolean;
}

export type Message = { readonly progress: string } | { readonly answer: Answer };

/** Distinguishes messages from the output of users' code. */
const PREFIX = 'foretell-mcp ';

export const send = (message: Message): void =>
  void process.stdout.write(`\n${PREFIX}${JSON.stringify(message)}\n`);

/** Returns `undefined` if the line is not a complete message. */
export function messageIn(line: string): Message | undefined {
  try {
    return line.startsWith(PREFIX) ? JSON.parse(line.slice(PREFIX.length)) : undefined;
  } catch {
    return undefined;
  }
}
