/** State and messages of a station. */
import type { Context, Message, Request, WorkOptions } from '../../../src/model/index.js';
import type { params } from './params.js';

interface About<K extends string> extends Message {
  readonly kind: K;
  readonly request: Request;
}

export type StationMessage = Request | About<'served'> | About<'gave-up'> | About<'refused'>;

export interface State {
  /** Whether no optional feature is used: no balking, queue timeout, retries or priorities. */
  readonly plain: boolean;
  /** Whether a request simply ends after service, without a response and without moving to another station. */
  readonly silent: boolean;
  /** Whether the queue has overload control. */
  readonly controlled: boolean;
  /** Cached options by operation. */
  readonly options: Map<string, WorkOptions>;
}

export interface Station {
  params: typeof params;
  state: State;
  messages: StationMessage;
  resources: 'servers';
}
export type Ctx = Context<Station>;
