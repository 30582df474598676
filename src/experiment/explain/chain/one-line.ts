/** Fits a step on one line. If the room is short, the least important of its fields, changes and messages give way. */

import { STEP_LENGTH_MAX } from '../../../analysis/results/chain-limits.js';
import type { Message, NodeId } from '../../../model/message.js';
import type { Change, Flight } from '../../../sim/journal/step.js';
import { isLost, messageOf } from '../../../sim/journal/step.js';
import { nameIn, nodeNames } from '../../run/node-names.js';
import { storedBy } from './disputed-values.js';
import { leavesOf } from './leaves.js';
import { lostText } from './losses.js';
import type { Merged } from './merge.js';
import { protocolChanges, protocolFieldsOf, protocolPart } from './protocol-state.js';
import type { Scene } from './scene.js';
import { eventText } from './step-text.js';
import { changeTexts, contentText, fieldsIn, valueText, withinLength, withRanges } from './value-text.js';

interface Piece {
  readonly text: string;
  readonly weight: number;
}

/** The forms of one field, change or message, the shortest first. */
type Choice = readonly Piece[];

const WEIGHT = { repeated: 0, content: 1, former: 2, usual: 3, disputed: 4, outcome: 5 };
const PIECE_LENGTH_MAX = 72;

const piece = (text: string, weight: number): Piece => ({
  text: withinLength(text, PIECE_LENGTH_MAX),
  weight,
});

/**
 * @param subject the nodes at which the step happens
 * @param ending is always kept
 */
export function oneLine(
  step: Merged,
  subject: readonly string[],
  sent: readonly Flight[],
  ending: string,
  scene: Scene,
): string {
  const isPlural = subject.length > 1;
  const names = nodeNames(scene, step.node);
  const own = withRanges(protocolChanges(step, scene.nodes));
  const lost = lostText(step, names);
  const changes: Choice[] = lost
    ? [[{ text: lost, weight: WEIGHT.outcome }]]
    : own.map((change) => [
        piece(
          changeTexts([{ ...change, before: undefined }], names)[0]!.replace(' (was none)', ''),
          weightOf(change, own, scene),
        ),
        piece(changeTexts([change], names)[0]!, Math.min(WEIGHT.former, weightOf(change, own, scene))),
      ]);
  for (const note of step.notes) changes.push([piece(note, WEIGHT.usual)]);
  const fields = fieldsOf(step, own, scene).map((each) => [each]);
  const sends = sendsOf(sent, scene);
  const kind = messageOf(step)?.kind ?? '';
  const event = eventText(step, scene, { isBrief: true, isPlural }).replace(
    /request \{(.*)\}/,
    (_, operation) => withinLength(operation, PIECE_LENGTH_MAX),
  );
  const isLate = step.event.kind === 'receive' && scene.facts.isDelayed(step.event.flight);
  const kept = new Set<Piece>();
  const line = () => {
    const textsOf = (choices: readonly Choice[]) =>
      choices.flatMap((each) => each.findLast((form) => kept.has(form))?.text ?? []);
    const isMissing = (choice: Choice) => !choice.some((form) => kept.has(form));
    const listOf = (choices: readonly Choice[]) =>
      [...textsOf(choices), ...(choices.some(isMissing) ? ['…'] : [])].join(', ');
    const content = textsOf(fields).length > 0 ? ` {${listOf(fields)}}` : '';
    const effects = [
      withShortPaths(listOf(changes)),
      sends.length > 0 && `send${isPlural ? '' : 's'} ${listOf(sends)}`,
    ]
      .filter(Boolean)
      .join('; ');
    const head = `${event} `
      .replace(` ${kind} `, () => ` ${isLate ? 'late ' : ''}${kind}${content} `)
      .trimEnd();
    const action = step.event.kind === 'send' ? effects : `${head}${effects && `: ${effects}`}`;
    return `${subject.join(', ')} ${action}${ending}`;
  };
  for (const each of [changes, sends, fields]
    .flat(2)
    .sort((a, b) => b.weight - a.weight || a.text.length - b.text.length)) {
    kept.add(each);
    if (line().length > STEP_LENGTH_MAX && kept.size > 1) kept.delete(each);
  }
  return withinLength(line());
}

/** Names an object only once for neighbouring changes of its fields: `vote.term = 2, .value = 7`. */
function withShortPaths(changes: string): string {
  let last = '';
  return changes.replace(
    /(?<=^|, )([\w./[\]]*?)(\.?\w+|\[[^\]]*\])(?= [^:])/g,
    (whole, parent: string, field: string) => {
      const isRepeated = parent === last && field.startsWith('.');
      last = parent;
      return isRepeated ? field : whole;
    },
  );
}

function weightOf(change: Change, all: readonly Change[], { isDisputed }: Scene): number {
  if (!storedBy(change).some(isDisputed)) return WEIGHT.usual;
  // Why a node takes a value says more than a second place in which it stores it.
  return all.find(({ after }) => after === change.after) === change ? WEIGHT.disputed : WEIGHT.former;
}

function entriesOf(message: Message, node: NodeId, { nodes }: Scene): (readonly [string, unknown])[] {
  const declared = protocolFieldsOf(node, nodes);
  return Object.entries(declared ? message : fieldsIn(message))
    .filter(([name, value]) => value !== undefined && (declared?.includes(name) ?? true))
    .map(([name, value]) => [name, protocolPart(value, declared)]);
}

/** The content of the message that a step handles. */
function fieldsOf(step: Merged, changes: readonly Change[], scene: Scene): Piece[] {
  const message = messageOf(step);
  const names = nodeNames(scene, step.node);
  if (message === undefined || message.kind === 'request') return [];
  if (message.kind === 'reply') return [piece(contentText(message, names), WEIGHT.outcome)];
  const stored = new Set(changes.flatMap(storedBy).map(String));
  return entriesOf(message, step.node, scene).map(([name, value]) => {
    const leaves = leavesOf(value, name);
    const isRepeated = leaves.length > 0 && leaves.every((leaf) => stored.has(String(leaf)));
    const isStored = typeof value === 'string' && changes.some(({ after }) => after === value);
    const weight =
      isRepeated || isStored
        ? WEIGHT.repeated
        : leaves.some(scene.isDisputed)
          ? WEIGHT.disputed
          : WEIGHT.usual;
    return piece(`${name}: ${valueText(value, name, names)}`, weight);
  });
}

/** A short and a long text for each kind of message. Receivers are named only if their messages fare differently. */
function sendsOf(sent: readonly Flight[], scene: Scene): Choice[] {
  const remote = sent.filter(({ from, to, isDuplicate }) => from !== to && !isDuplicate);
  return Array.from(
    Map.groupBy(remote, ({ message }) => message.kind),
    ([kind, flights]) => {
      const { message, from } = flights[0]!;
      const names = nodeNames(scene, from);
      const fateOf = (each: Flight) =>
        isLost(each)
          ? 'lost'
          : scene.premature.has(each)
            ? 'before its sync'
            : scene.facts.isDelayed(each)
              ? 'delayed'
              : '';
      const receivers = (some: readonly Flight[]) =>
        [...new Set(some.map((each) => nameIn(scene, each.to, each)))].join(', ');
      const fates = [...Map.groupBy(flights, fateOf)].flatMap(([fate, some]) =>
        fate === '' ? [] : some.length === flights.length ? fate : `${fate} for ${receivers(some)}`,
      );
      const note = fates.length === 0 ? '' : ` (${fates.join(', ')})`;
      const isCall = kind === 'reply' || kind === 'request';
      const what = isCall ? withinLength(contentText(message, names), PIECE_LENGTH_MAX) : kind;
      const content =
        isCall || flights.some(scene.isShown)
          ? ''
          : entriesOf(message, from, scene)
              .map(([name, value]) => `${name}: ${valueText(value, name, names)}`)
              .join(', ');
      return [
        { text: what + note, weight: WEIGHT.outcome },
        {
          text: `${what}${content ? ` {${content}}` : ` to ${receivers(flights)}`}${note}`,
          weight: WEIGHT.content,
        },
      ] as const;
    },
  );
}
