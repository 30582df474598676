/**
 * The value that follows a program's asynchronous flow of control. It holds the stores of its `AsyncLocalStorage` objects.
 *
 * Node's own class cannot serve: it differs between versions, and Node aborts if an endless loop is stopped inside it.
 */
import { promiseHooks } from 'node:v8';

const ofPromise = new WeakMap<object, unknown>();
let isFollowing = false;

export const stores = {
  current: undefined as unknown,

  /** Makes promise callbacks inherit the value. This slows all promises down, so it waits for the first use. */
  follow(): void {
    if (isFollowing) return;
    isFollowing = true;
    promiseHooks.createHook({
      init(promise) {
        if (stores.current !== undefined) ofPromise.set(promise, stores.current);
      },
      before(promise) {
        stores.current = ofPromise.get(promise);
      },
      after() {
        stores.current = undefined;
      },
    });
  },
};
