/** The causal chain of a violation: the steps of the nodes that led to it. */
import { count, flag, list, number, oneOf, record, type TypeOf, text, texts } from './definition.js';

const message = record('A message that the step receives, or that it sends and that never arrives.', {
  from: text('The sender.'),
  to: text('The receiver.'),
  sentIn: count('Number of the step that sent the message, or 0 if that step is not in the chain.'),
  sent_s: number(
    'The time at which a delayed message was sent. Absent if the scenario runs programs.',
  ).exactOptional(),
  fate: oneOf('What the network did with the message.', ['delivered', 'delayed', 'lost']),
});

const step = record('One event, or several events of the same kind. Steps are numbered from 1.', {
  time_s: number('Time of the first event.'),
  nodes: texts('The nodes at which it happens.'),
  text: text('The event, the changes of state and the messages sent, as a sentence.'),
  line: text('The step in one line. Present for the steps that a terminal lists.').exactOptional(),
  event: text('The event without the content of its message.'),
  effect: text('The changes of state, or else the content of the message. May be empty.'),
  isWitness: flag('Whether the violation shows in this step.'),
  isFault: flag(
    'Whether the step is the start or end of a fault other than a crash, or the start of the listed period.',
  ),
  difference: text(
    'Present if the nearest passing run first differs at this step. It says how.',
  ).exactOptional(),
  omittedBefore: count('The number of steps that are omitted directly before this one.').exactOptional(),
  column: record('Present for an SQL statement. Connections are shown side by side.', {
    title: text('The node of the program, and the number of the connection.'),
    text: text('The statement and its result.'),
  }).exactOptional(),
  key: text('The key of the operation that the step serves, if there is one.').exactOptional(),
  states: list(
    'The states that differ from those at the previous step. Absent if there are none, or if the run is too long to keep them.',
    record('The state of a node after the step.', {
      node: text('The node.'),
      fields: texts('Each field with its value.'),
    }),
  ).exactOptional(),
  messages: list('The messages to draw.', message),
});

export const chain = list('The steps that led to the violation, in time order.', step);

export type Chain = TypeOf<typeof chain>;
export type ChainStep = TypeOf<typeof step>;
