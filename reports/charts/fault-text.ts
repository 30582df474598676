/** Describes a fault by what happened, such as `redis crashes` or `db/1 is partitioned`. */

import type { RunDetail } from '../../src/analysis/results/result.js';
import { short } from './text.js';

type Fault = RunDetail['faults'][number];

/** The printed form of a fault: keyword, target, options, and times. */
const PRINTED = /^\S+ (.*?)(?: by (.+?)| \((.*)\))?(?: at \S+(?: for \S+)?)?$/;
/** A group, a node, or a role in a group, such as `leader(db)`. */
const SIMPLE_TARGET = /^(?:(?!random|others)([\w-]+)\(([\w-]+)\)|[\w/-]+)$/;
/** A partition between two regions or zones. */
const SPLIT_PLACES = /^split\((?:region|zone)\(([\w-]+)\), (?:region|zone)\(([\w-]+)\)\)$/;

interface Parts {
  /** The nodes that the fault affects. */
  readonly subject: string;
  /** Returns the singular or plural form of a verb, to match the subject. */
  readonly verb: (one: string, many: string) => string;
  readonly by: string | undefined;
  readonly option: (name: string) => string | undefined;
}

const PHRASES: Readonly<Record<string, (parts: Parts) => string>> = {
  crash: ({ subject, verb, option }) =>
    `${subject} ${option('graceful') ? verb('stops', 'stop') : verb('crashes', 'crash')}`,
  restart: ({ subject, verb }) => `${subject} ${verb('restarts', 'restart')}`,
  pause: ({ subject, verb }) => `${subject} ${verb('is', 'are')} paused`,
  partition: ({ subject, verb }) => `${subject} ${verb('is', 'are')} partitioned`,
  hold: ({ subject }) => `messages of ${subject} are held`,
  slow: ({ subject, verb, by }) => `${subject} ${verb('is', 'are')} ${by ? `${by}× slower` : 'slow'}`,
  delay: ({ subject, verb, by = '' }) =>
    `${subject} ${verb('is', 'are')} delayed${/^\d/.test(by) ? ` by ${by}` : ''}`,
  fail: ({ subject, verb, option }) =>
    `${subject} ${verb('fails', 'fail')} ${option('share') ?? '100%'} of requests`,
  degrade: ({ subject, option }) => {
    if (option('flapping')) return `links of ${subject} flap`;
    if (option('loss')) return `links of ${subject} lose ${option('loss')} of messages`;
    return `links of ${subject} ${option('packetLoss') ? `lose ${option('packetLoss')} of packets` : 'degrade'}`;
  },
  clock: ({ subject, option }) => `clock of ${subject} ${option('drift') ? 'drifts' : 'jumps'}`,
  disk: ({ subject, option }) => `disk of ${subject} is ${option('sync') ? 'slow' : 'faulty'}`,
  request: ({ subject, option }) => `${option('f') ?? 'request'} is sent to ${subject}`,
  force: ({ subject, option }) => `${option('episode') ?? 'episode'} at ${subject}`,
  'hold-next': ({ subject }) => `a message is held (${subject})`,
  'drop-next': ({ subject }) => `a message is lost (${subject})`,
};

/**
 * A target such as `leader(db)` is a different node in each run. The node is therefore named only if `oneRun` is true.
 */
export function faultText(
  { text, kind, nodes }: Pick<Fault, 'text' | 'kind' | 'nodes'>,
  oneRun: boolean,
): string {
  const [, printed = '', by, options = ''] = PRINTED.exec(text) ?? [];
  const target = printed.replace(/^isolate\((.*)\)$/, '$1');
  const phrase = PHRASES[kind];
  // Faults that a model family defines are described with their text from the scenario.
  if (phrase === undefined) return short(text.replace(/ at \S+(?: for \S+)?$/, ''), 48);
  const isShape = (kind === 'partition' || kind === 'hold') && target === printed;
  const subjects = isShape
    ? (SPLIT_PLACES.exec(target)?.slice(1) ?? groupsOf(nodes))
    : subjectsOf(target, nodes, oneRun);
  return phrase({
    subject: short(subjects.length > 2 ? `${nodes.length} nodes` : subjects.join(' and ') || target, 36),
    verb: (one, many) => (subjects.length > 1 || /^\d+ nodes/.test(subjects[0] ?? '') ? many : one),
    by,
    option: (name) => new RegExp(`(?:^|, )${name}: ([^,]+)`).exec(options)?.[1],
  });
}

const groupsOf = (nodes: readonly string[]): string[] => [
  ...new Set(nodes.map((node) => node.split('/')[0]!)),
];

function subjectsOf(target: string, nodes: readonly string[], oneRun: boolean): readonly string[] {
  const [simple, role, group] = SIMPLE_TARGET.exec(target) ?? [];
  if (simple !== undefined && role === undefined) return [target];
  if (nodes.length > 0 && (oneRun || !target.includes('('))) return nodes;
  if (role !== undefined) return [`${group} ${role}`];
  const groups = groupsOf(nodes);
  if (groups.length !== 1) return groups;
  return [`${nodes.length === 1 ? 'a node' : `${nodes.length} nodes`} of ${groups[0]}`];
}
