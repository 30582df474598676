/** The names by which faults select messages: the operation of a request, or the kind of any message. */
import type { Message, Request } from '../../model/message.js';

export const messageName = (message: Message): string =>
  message.kind === 'request' ? (message as Request).f : message.kind;

export const isNamed = (message: Message, name: string): boolean =>
  name === message.kind || name === messageName(message);
