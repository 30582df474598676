/** `foretell mcp`: serves the commands to coding assistants with the Model Context Protocol, on stdin and stdout. */
import { dirname } from 'node:path';
import { type CallToolResult, McpServer, type ServerContext } from '@modelcontextprotocol/server';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import * as z from 'zod';
import { validationResult } from '../../analysis/results/command-results.js';
import { EXIT, UsageError } from '../cli/exit.js';
import { confine } from '../files/confinement.js';
import { version } from '../files/version.js';
import { killChildren, runCommand } from './child.js';
import { argumentsOf, COMMANDS, type Inputs, SECONDS_DEFAULT } from './commands.js';
import { KINDS, read, search } from './library.js';
import {
  advisedOutcomeSchema,
  errorResult,
  ITEMS_MAX,
  outcomeOf,
  outcomeSchema,
  shortened,
} from './outcome.js';
import { fileOf, problemsText, scenarioInput, validate } from './scenario-input.js';

export interface McpOptions {
  readonly allowCode?: boolean;
  readonly jobs?: number;
}

const INSTRUCTIONS =
  'Foretell simulates distributed systems that are described in YAML scenarios. Find a similar example with search, read it, adapt it, validate it, and then simulate it. Look up models and keys instead of guessing them. Results hold only for the numbers in the scenario, so report which ones you assumed. An inconclusive verdict is not a pass.';
const PAGE_CHARS = 16_000;

export function mcp(folder: string | undefined, { allowCode = false, jobs }: McpOptions): void {
  try {
    process.chdir(folder ?? '.');
  } catch {
    throw new UsageError(`${folder}: there is no such folder`);
  }
  if (dirname(process.cwd()) === process.cwd())
    throw new UsageError('mcp does not serve the whole file system; name a folder: foretell mcp FOLDER');
  confine(allowCode);
  process.once('exit', killChildren);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit());
  process.stdin.once('close', () => process.exit());
  serveStdio(() => {
    const server = new McpServer({ name: 'foretell', version: version() }, { instructions: INSTRUCTIONS });
    addLibrary(server);
    addValidate(server);
    for (const [name, { description, inputs }] of Object.entries(COMMANDS))
      server.registerTool(
        name,
        {
          description,
          inputSchema: z.strictObject(inputs),
          outputSchema: 'advice' in inputs ? advisedOutcomeSchema : outcomeSchema,
          annotations: { destructiveHint: allowCode, openWorldHint: allowCode },
        },
        (given, context) => callCommand(name, given, jobs, context),
      );
    return server;
  });
}

async function callCommand(
  name: string,
  inputs: Inputs,
  jobs: number | undefined,
  { mcpReq: { signal, notify, _meta } }: ServerContext,
): Promise<CallToolResult> {
  const seconds = Number(inputs.seconds ?? SECONDS_DEFAULT);
  const budget = COMMANDS[name]!.budget?.(seconds * 1000);
  const { files, options } = argumentsOf({
    ...COMMANDS[name]!.defaults?.(inputs),
    ...inputs,
    jobs: budget && jobs,
  });
  const began = performance.now();
  const onProgress = (message: string) => {
    const progressToken = _meta?.progressToken;
    if (progressToken === undefined) return;
    const progress = (performance.now() - began) / 1000;
    const params = { progressToken, progress, total: Math.max(seconds, progress), message };
    notify({ method: 'notifications/progress', params }).catch(() => {}); // the client may have left
  };
  const args = [name, '--json', ...(budget ?? []), ...options, ...files];
  const exited = await runCommand(args, { seconds, signal, onProgress });
  if (exited.code !== EXIT.usage) return outcomeOf(exited);
  const problems = [];
  for (const file of files) problems.push(...(await validate(file, signal)).problems);
  return errorResult(exited.stderr, problems);
}

function addValidate(server: McpServer): void {
  server.registerTool(
    'validate',
    {
      description: 'Check a scenario without simulating it. Each problem has a line and often a hint.',
      inputSchema: z.strictObject(scenarioInput),
      outputSchema: validationResult,
    },
    async ({ file, scenario }, { mcpReq }) => {
      const found = await validate(fileOf(file, scenario), mcpReq.signal);
      const problems = found.problems.slice(0, ITEMS_MAX);
      const warnings = found.warnings.slice(0, ITEMS_MAX);
      const text = `${found.file}: ${found.ok ? 'OK' : 'invalid'}\n${problemsText([...problems, ...warnings])}`;
      return {
        structuredContent: { ...found, problems, warnings },
        content: [{ type: 'text', text: shortened(text) }],
      };
    },
  );
}

function addLibrary(server: McpServer): void {
  const annotations = { readOnlyHint: true, openWorldHint: false };
  const kind = z.enum(KINDS);
  server.registerTool(
    'search',
    {
      description:
        'Search the models (also by product, such as kafka or postgres), the example scenarios and the documentation.',
      inputSchema: z.strictObject({
        query: z.string().max(500).describe('A few keywords.'),
        kind: kind.optional().describe('Return more hits, of this kind only.'),
      }),
      outputSchema: z.object({
        hits: z.array(z.object({ id: z.string(), kind, title: z.string(), excerpt: z.string() })),
      }),
      annotations,
    },
    ({ query, kind: only }) => {
      const hits = search(query, only);
      const text = hits.map(({ id, excerpt }) => `${id}  ${excerpt}`).join('\n');
      return { structuredContent: { hits }, content: [{ type: 'text', text: text || 'Nothing was found.' }] };
    },
  );
  server.registerTool(
    'read',
    {
      description:
        'Read a search result in full. An id without its #part gives the whole page. Also reads the .md, .yaml and .csv files of a result.',
      inputSchema: z.strictObject({
        id: z.string().describe('An id from search, or a path that begins with out/.'),
        offset: z.number().int().min(0).default(0).describe('The number of characters to skip.'),
      }),
      annotations,
    },
    ({ id, offset }) => {
      const text = read(id);
      const end = offset + PAGE_CHARS;
      const more = end < text.length ? `\n[The text continues at offset ${end}.]` : '';
      return { content: [{ type: 'text', text: text.slice(offset, end) + more }] };
    },
  );
}
