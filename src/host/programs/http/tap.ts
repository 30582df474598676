/**
 * Logs the HTTP messages on a `node:net` socket, in the same format as `fetch` and its server, and the frames of
 * WebSocket. It ignores other protocols.
 */
import type { NodeId } from '../../../model/message.js';
import type { Machine } from '../../../model/program.js';
import { frameReader } from './frames.js';
import { bodyForLog, type Head, headerOf, messageParser, type Parser, quoting } from './wire.js';

const REQUEST_LINE = /^[A-Z-]+ \S+ HTTP\/1/;

export class Tap {
  private isHttp: boolean | undefined;
  /** Set once the connection has become a WebSocket. */
  private frames: Record<'sent' | 'received', (bytes: string) => void> | undefined;
  /** The requests without a response. */
  private pending: { readonly name: string; readonly responses: Parser }[] = [];
  private readonly requests = messageParser('REQUEST', (head, body) => this.request(head, body));

  constructor(
    private readonly machine: Machine,
    private readonly isClient: boolean,
    private readonly isToModel: boolean,
    private readonly peer: () => NodeId,
  ) {}

  sent(bytes: string): void {
    this.read(bytes, this.isClient);
  }

  received(bytes: string): void {
    this.read(bytes, !this.isClient);
  }

  closed(): void {
    if (this.frames)
      this.machine.log({
        text: `closes its WebSocket to ${this.machine.nameOf(this.peer())}`,
        to: this.peer(),
        level: 'normal',
      });
    for (const { name } of this.pending)
      this.machine.log({
        text: `closes the connection of ${name}${this.isClient ? ' without a response' : ''}`,
        level: this.isClient ? 'failure' : 'detail',
      });
  }

  forget(): void {
    this.pending = [];
  }

  private read(bytes: string, isRequest: boolean): void {
    this.isHttp ??= isRequest && REQUEST_LINE.test(bytes);
    if (!this.isHttp) this.frames?.[isRequest === this.isClient ? 'sent' : 'received'](bytes);
    else if ((isRequest ? this.requests : this.pending[0]?.responses)?.read(bytes) === false)
      this.isHttp = false;
  }

  private upgrade(protocol: string | undefined, rest: string): void {
    const { machine } = this;
    this.isHttp = false;
    if (protocol?.toLowerCase() !== 'websocket') return;
    const peer = this.peer();
    const name = machine.nameOf(peer);
    this.frames = {
      sent: frameReader((frame) =>
        machine.log({ ...quoting('sends', frame, `to ${name}`), to: peer, level: 'normal', isMessage: true }),
      ),
      received: frameReader((frame) =>
        machine.log({ ...quoting('receives', frame, `from ${name}`), level: 'detail', from: peer }),
      ),
    };
    this.read(rest, false);
  }

  private request({ method, target, headers }: Head, body: string): void {
    const { machine, isClient } = this;
    const { origin } = machine;
    const name = `${method} ${isClient ? (headerOf(headers, 'host') ?? '') : ''}${target}`;
    const level = this.isToModel && method !== 'GET' ? 'normal' : 'detail';
    if (isClient) machine.log({ text: `sends ${name}${bodyForLog(body)}`, level, isMessage: true });
    else machine.log({ text: `receives ${name}${bodyForLog(body)}`, level, from: this.peer() });
    const respond = ({ status, isUpgrade }: Head, bytes: string) => {
      if (status < 200 && !isUpgrade) return;
      this.pending.shift();
      const what = `${status}${bodyForLog(bytes)}`;
      if (!isClient) machine.log({ text: `responds ${what} to ${name}`, level, isMessage: true, origin });
      else {
        const isRoutine = machine.isDriver && status < 400;
        const text = `gets ${what} for ${name}`;
        machine.log({ text, level: isRoutine ? 'detail' : 'normal', from: this.peer(), origin });
      }
    };
    const upgrade = {
      accepts: ({ isUpgrade }: Head) => isUpgrade || method === 'CONNECT',
      begin: (rest: string) => this.upgrade(headerOf(headers, 'upgrade'), rest),
    };
    this.pending.push({ name, responses: messageParser('RESPONSE', respond, method === 'HEAD', upgrade) });
  }
}
