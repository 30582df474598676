/**
 * Remembers where a program created each promise and event emitter.
 *
 * An error that arises in a package, such as a failed query that nothing awaits, has no frame in the program's own source.
 * The place of its promise or emitter has. Capturing stacks is slow, so only a run with a log does it.
 */
import { promiseHooks } from 'node:v8';

type Sites = readonly NodeJS.CallSite[];

const SITES_MAX = 24;

/** Stops the hook of the current callback. A callback that is aborted leaves that to the next one. */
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
    const { prepareStackTrace, stackTraceLimit } = Error;
    Object.assign(Error, {
      prepareStackTrace: (_: Error, sites: Sites) => sites,
      stackTraceLimit: SITES_MAX,
    });
    this.sites.set(carrier, new Error().stack as unknown as Sites);
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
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
