/** The parts of the sentence that describes a step, shared by causal chains and logs. */
import { listed } from '../../../kernel/text.js';
import { type Flight, isLost, messageOf, type Step } from '../../../sim/journal/step.js';
import type { Fate } from '../../../sim/world/network.js';
import { type Naming, nameIn, nodeNames } from '../../run/node-names.js';
import { messageText } from './value-text.js';

const RECEIVERS_MAX = 5;

const FATES: Readonly<Record<Fate, string>> = {
  delivered: '',
  held: 'held back',
  partition: 'dropped',
  loss: 'lost',
  corrupt: 'corrupted',
  down: 'lost: the receiver is down',
};

export const fateText = ({ fate }: Flight): string => FATES[fate];

export const flightText = ({ message, from, to }: Flight, naming: Naming): string =>
  messageText(message, nodeNames(naming, from, to));

/**
 * What happens to a node, without the node's name: `receives accept {ballot: 1} from db/1`.
 *
 * @param isPlural whether the subject is several nodes
 */
export function eventText(step: Step, naming: Naming, { isBrief = false, isPlural = false } = {}): string {
  const { event, node } = step;
  const verb = (word: string, ending = 's') => (isPlural ? word : word + ending);
  const message = messageOf(step);
  const around = 'flight' in event ? [node, event.flight.from] : [node];
  const isShort = isBrief && message?.kind !== 'request';
  const what = message && (isShort ? message.kind : messageText(message, nodeNames(naming, ...around)));
  switch (event.kind) {
    case 'receive':
    case 'miss': {
      const copy = event.flight.isDuplicate ? 'a duplicate of ' : '';
      const does = event.kind === 'miss' ? verb('miss', 'es') : verb('receive');
      return `${does} ${copy}${what} from ${nameIn(naming, event.flight.from, event.flight)}`;
    }
    case 'timer':
      return `${verb('fire')} timer ${what}`;
    case 'local':
      return `${verb('continue')} with ${what}`;
    case 'resume':
      return `${verb('resume')} a process`;
    case 'crash':
      return verb('crash', 'es');
    case 'fault':
      return `fault: ${event.text}`;
    default:
      return verb(event.kind);
  }
}

/**
 * One text for each message sent, as in `append to db/2 and db/3 (lost)`.
 *
 * @param isDetailed whether to show the content of a message
 * @param noteOf what to say about its delivery
 */
export function sentTexts(
  sent: readonly Flight[],
  naming: Naming,
  isDetailed: (flight: Flight) => boolean,
  noteOf: (flight: Flight) => string = (flight) =>
    isLost(flight) || flight.fate === 'held' ? fateText(flight) : '',
): string[] {
  const remote = sent.filter((each) => !each.isDuplicate && (each.from !== each.to || noteOf(each) !== ''));
  const groups = Map.groupBy(remote, (each) =>
    isDetailed(each) ? flightText(each, naming) : each.message.kind,
  );
  return [...groups].map(([what, flights]) => {
    const receivers = flights.map((each) =>
      `${nameIn(naming, each.to, each)} (${noteOf(each)})`.replace(' ()', ''),
    );
    return `${what} to ${listed([...new Set(receivers)], RECEIVERS_MAX)}`;
  });
}
