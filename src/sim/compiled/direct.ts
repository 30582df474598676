/**
 * The direct calls in progress, for their timeouts and for crashes; see `route.ts`.
 *
 * A call costs nothing here unless it is still open when the timer of `calls/timeouts.ts` next fires. Requests are used again, so
 * the list of those that have been sent since then stays short.
 */

import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { DirectCall } from '../calls/carrier.js';
import type { Attempt } from '../calls/edge.js';
import type { Request, Sender } from './request.js';

/** The route of a direct call. */
export interface DirectSender extends Sender {
  readonly flow: FlowRecorder;
  readonly timeout: Duration;
  promote(request: Request): Attempt;
}

const routeOf = ({ sender }: Request) => sender as DirectSender;
const isDirect = ({ caller }: Request) => caller !== undefined;

/** Hands a call over to the call engine, if it is direct. */
export function promote(request: Request): void {
  if (isDirect(request)) routeOf(request).promote(request);
}

/** The payload of the timeout event of a direct call. */
class Armed implements DirectCall {
  attempt: Attempt | undefined = undefined;

  constructor(
    readonly request: Request,
    readonly id: number,
  ) {}

  get endsAt(): Instant {
    return this.request.dueAt + routeOf(this.request).timeout;
  }

  get isDirect(): boolean {
    return this.request.armed === this;
  }

  promote(): Attempt | undefined {
    return this.isDirect ? routeOf(this.request).promote(this.request) : undefined;
  }
}

export class DirectCalls {
  private recent: Request[] = [];
  /** Those that have ended are removed whenever the list has doubled. */
  private armed: Armed[] = [];
  private armedMax = 0;

  add(request: Request): void {
    request.isRecent = true;
    this.recent.push(request);
  }

  takeRecent(): readonly DirectCall[] {
    if (this.armed.length > this.armedMax) {
      this.armed = this.armed.filter((each) => each.isDirect);
      this.armedMax = 2 * this.armed.length;
    }
    const { armed } = this;
    const first = armed.length;
    for (const request of this.recent) {
      request.isRecent = false;
      if (isDirect(request)) request.armed = armed[armed.push(new Armed(request, request.id)) - 1];
    }
    this.recent = [];
    return armed.slice(first);
  }

  /** Promotes the calls from and to a node that has crashed. */
  crashed(node: NodeId): void {
    for (const request of this.all())
      if (request.from === node || request.server.id === node) promote(request);
  }

  recordUnfinished(): void {
    for (const request of this.all()) routeOf(request).flow.unfinished(request.dueAt);
  }

  all(): readonly Request[] {
    return this.armed
      .filter((each) => each.isDirect)
      .map(({ request }) => request)
      .concat(this.recent.filter(isDirect));
  }
}
