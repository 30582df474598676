/** Adds the sender to the messages of models. */
import type { ServeOptions } from '../../model/job.js';
import type { Message, NodeId } from '../../model/message.js';

/**
 * Adds the sender to a message, in place if possible. A forwarded request keeps its original sender, who gets the
 * response.
 */
export function signed(message: Message, from: NodeId): Message {
  const { from: known } = message as { readonly from?: NodeId };
  if (known === from || message.kind === 'request') return message;
  if (known === undefined)
    try {
      (message as { from?: NodeId }).from = from;
      return message;
    } catch {
      // The message is frozen. Catching the error is cheaper than calling `Object.isExtensible` for every message.
    }
  return { ...message, from } as Message;
}

export const signedIn = (options: ServeOptions<Message>, from: NodeId): ServeOptions<Message> => ({
  ...options,
  ...(options.dropped && { dropped: signed(options.dropped, from) }),
  ...(options.started && { started: signed(options.started, from) }),
  ...(options.retry?.refused && {
    retry: { ...options.retry, refused: signed(options.retry.refused, from) },
  }),
});
