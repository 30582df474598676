/**
 * Remembers where a program created each promise and event emitter.
 *
 * An error that arises in a package, such as a failed query that nothing awaits, has no frame in the program's own source.
 * The place of its promise or emitter has. Capturing stacks is slow, so only a run with a log does it.
 */
import { promiseHooks } from 'node:v8';
import vm from 'node:vm';

type Sites = readonly NodeJS.CallSite[];

/** It runs in a context of its own, so that an aborted program cannot leave the host's `Error` changed. */
const CAPTURE = `Error.stackTraceLimit = 24;
Error.prepareStackTrace = (_, sites) => sites;
() => new Error().stack`;
let capture: (() => Sites) | undefined;

/** Stops the hook of the current callback. */
let stopHook: ReturnType<typeof promiseHooks.onInit> | undefined;

export function stopWatchingPromises(): void {
  stopHook?.();
  stopHook = undefined;
}

export class Creations {
  private readonly sites = new WeakMap<object, Sites>();
  private readonly carriers = new WeakMap<object, object[]>();

  watchPromises(): void {
    stopHook ??= promiseHooks.onInit((promise) => this.created(promise));
  }

  created(carrier: object): void {
    capture ??= vm.runInNewContext(CAPTURE) as () => Sites;
    this.sites.set(carrier, capture());
  }

  /** Notes that a promise was rejected with the error, or that an emitter emits it. */
  carried(error: unknown, carrier: object): void {
    if (typeof error === 'object' && error !== null)
      this.carriers.set(error, [carrier, ...(this.carriers.get(error) ?? [])]);
  }

  /** The stacks at which the carriers of the error were created, the last carrier first. */
  stacksOf(error: unknown): Sites[] {
    return (this.carriers.get(error as object) ?? []).map((carrier) => this.sites.get(carrier) ?? []);
  }
}
