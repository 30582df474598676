/** Completes the metrics of a resource that is declared as `OWN_QUEUE`. */
import type { Context, ModelTypes } from '../../src/model/index.js';

/** Records a request that did not have to wait, so that waiting times and `delayed` count all requests. */
export function passQueue<T extends ModelTypes>(
  resource: Parameters<Context<T>['serve']>[0],
  ctx: Context<T>,
): void {
  ctx.release(resource, ctx.serve(resource, Infinity, undefined)!, 'finished');
}
