/** The log of a run for `foretell replay --trace`: one line for each step of a node, written while the run proceeds. */
import { formatDuration } from '../../../analysis/format.js';
import type { Instant } from '../../../kernel/time.js';
import type { Reply, Request } from '../../../model/message.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { type Flight, messageOf, type Step } from '../../../sim/journal/step.js';
import { learn, type Naming, nodeNames } from '../../run/node-names.js';
import { type Models, type SimulateOptions, simulate } from '../../run/simulate.js';
import { lostText } from './losses.js';
import { eventText, fateText, sentTexts } from './step-text.js';
import { changeTexts, withRanges } from './value-text.js';

export interface LogFilter {
  /** Names of nodes or groups. If the list is empty, all nodes are shown. */
  readonly nodes: readonly string[];
  /** Keys, as they are printed. If the list is empty, steps without a key are shown too. */
  readonly keys: readonly string[];
  readonly from: Instant;
  readonly to: Instant;
}

const DEPTH_MAX = 6;
/** The maximum number of unanswered requests that are remembered, to attribute replies to keys. */
const REQUESTS_MAX = 100_000;
const CHANGES_MAX = 20;

/**
 * Runs the scenario, and passes each line to `write`, which returns false to end the run. Returns the number of lines
 * and the record of the run.
 */
export function writeLog(
  scenario: Scenario,
  models: Models,
  options: Pick<SimulateOptions, 'seed' | 'queue' | 'shuffleTies'>,
  filter: LogFilter,
  write: (line: string) => boolean,
) {
  const isOfKey = keyFilter(filter.keys);
  const groups = [...scenario.nodes, ...scenario.clients];
  const width = Math.max(
    ...groups.map(
      (each) => `${each.name}/${'lifecycle' in each ? Math.max(99, each.count) : each.count}`.length,
    ),
  );
  const evidence = new Map();
  let lines = 0;
  const logging = new Set([
    ...scenario.nodes.flatMap(({ name, env, protocol }) => (env && !protocol ? name : [])),
    ...scenario.clients.flatMap(({ name, driver }) => (driver ? name : [])),
  ]);
  const print = (at: Instant, name: string, text: () => string, world: { giveUp(why: string): void }) => {
    const isOfNode = filter.nodes.some((each) => each === name || name.startsWith(`${each}/`));
    if (filter.nodes.length > 0 && !isOfNode) return;
    lines++;
    const head = `${(at / 1e9).toFixed(6).padStart(10)} s  ${name.padEnd(width)}  `;
    if (!write(head + text().replaceAll('\n', `\n${' '.repeat(head.length + 2)}`)))
      world.giveUp('the log was closed');
  };
  const { record } = simulate(scenario, models, {
    ...options,
    histories: 'needed',
    journal: {
      from: filter.from,
      to: Infinity,
      add(step, world) {
        if (step.at > filter.to) return world.giveUp('the log has ended');
        if (step.at < filter.from) return;
        learn({ evidence }, step);
        const { name, group } = world.nodes[step.node]!;
        // A program writes its own log lines, so only the faults that hit it are added here.
        const isLogged = logging.has(group.name) && step.event.kind !== 'fault';
        if (isOfKey(step) && !isLogged && !onlyCarriesBytes(step))
          print(step.at, name, () => stepText(step, { nodes: world.nodes, evidence }), world);
      },
      log({ at, node, text, wholeText = text, origin }, world) {
        const isWanted = filter.keys.length === 0 || filter.keys.includes(String(origin?.key));
        if (isWanted && at >= filter.from && at <= filter.to)
          print(at, world.nodes[node]!.name, () => wholeText, world);
      },
    },
  });
  return { lines, record };
}

/** Whether a step only receives or sends TCP segments, undisturbed. The node logs what they contain. */
function onlyCarriesBytes({ event, sent, changes }: Step): boolean {
  const flights = 'flight' in event ? [event.flight, ...sent] : sent;
  const isPlain = ({ message, fate, wasHeld }: Flight) =>
    'tcp' in message && fate === 'delivered' && !wasHeld;
  return changes.length === 0 && flights.length > 0 && flights.every(isPlain);
}

function stepText(step: Step, naming: Naming): string {
  const { event, at, node } = step;
  const changes = withRanges(step.changes);
  const sends = sentTexts(step.sent, naming, () => true).map((text) => `sends ${text}`);
  if (event.kind === 'send') return sends.join('; ');
  const note =
    event.kind === 'miss'
      ? ` (${fateText(event.flight)})`
      : event.kind === 'receive'
        ? ` after ${formatDuration(at - event.flight.sentAt)}`
        : '';
  const changed = changeTexts(changes.slice(0, CHANGES_MAX), nodeNames(naming, node));
  if (changes.length > CHANGES_MAX) changed.push(`${changes.length - CHANGES_MAX} more changes`);
  const lost = lostText(step, nodeNames(naming, node));
  const effects = [lost, changed.join(', '), ...step.notes, ...sends]
    .filter((text) => text !== '')
    .join('; ');
  return `${eventText(step, naming)}${note}${effects === '' ? '' : `: ${effects}`}`;
}

/**
 * A step matches a key if a message or a change has the key in a field named `key`, or changes that key's map entry.
 */
function keyFilter(keys: readonly string[]): (step: Step) => boolean {
  if (keys.length === 0) return () => true;
  const isKey = (value: unknown) =>
    keys.includes(
      Array.isArray(value) && !value.some(isObject)
        ? `[${value.join()}]`
        : isObject(value)
          ? ''
          : String(value),
    );
  const requests = new Set<number>();
  const mentions = (value: unknown, depth = 0): boolean => {
    if (!isObject(value) || depth > DEPTH_MAX) return false;
    const { kind, id, key } = value as Request | (Reply & { key?: undefined });
    if (kind === 'reply') return requests.has(id);
    if (kind === 'request' && isKey(key) && requests.add(id).size > REQUESTS_MAX)
      requests.delete(requests.values().next().value!);
    const parts = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
    return isKey(key) || parts.some((each) => mentions(each, depth + 1));
  };
  return (step) =>
    [messageOf(step), ...step.sent.map(({ message }) => message)].filter((each) => mentions(each)).length >
      0 ||
    step.changes.some(
      ({ path, before, after }) =>
        mentions([before, after]) ||
        path.some((part, i) =>
          typeof part === 'string' ? i > 0 && isKey(part) : isMapKey(path, i) && isKey(part.key),
        ),
    );
}

/** Whether a path element is a data key. The map's name decides, because slots and sessions are numbered like keys. */
function isMapKey(path: Step['changes'][number]['path'], i: number): boolean {
  const field = path[i - 1];
  return (
    typeof field === 'string' &&
    /data|store|value|key|kv|register|version|row|item|cache|lock|table/i.test(field)
  );
}
