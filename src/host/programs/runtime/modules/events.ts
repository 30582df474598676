/** `node:events`: the npm package `events`, with the abort signals and the error monitor that it lacks. */
import type { EventEmitter } from 'node:events';
import { defineLazy, system, unsupported } from '../border.js';
import type { AbortSignal } from '../events.js';
import { queueMicrotask } from '../loop.js';
import { abortError } from './async.js';

type Listener = (...args: unknown[]) => void;

/** Adds a listener to an emitter or an `EventTarget`, and returns a function that removes it. */
function listen(source: EventEmitter | AbortSignal, name: string, listener: Listener): () => void {
  if ('on' in source) source.once(name, listener);
  else source.addEventListener(name, listener, { once: true });
  return () =>
    'on' in source ? source.removeListener(name, listener) : source.removeEventListener(name, listener);
}

/** It is an async function, as in Node, so that its promise settles after the same number of microtasks. */
async function once(
  source: EventEmitter | AbortSignal,
  name: string,
  { signal }: { signal?: AbortSignal } = {},
) {
  if (signal?.aborted) throw abortError(signal);
  return new Promise((resolve, reject) => {
    const removers: (() => void)[] = [];
    const settleOn = (from: typeof source, event: string, settle: Listener) =>
      removers.push(
        listen(from, event, (...args) => {
          for (const remove of removers) remove();
          settle(...args);
        }),
      );
    settleOn(source, name, (...args) => resolve(args));
    if (name !== 'error' && 'on' in source) settleOn(source, 'error', reject);
    if (signal !== undefined) settleOn(signal, 'abort', () => reject(abortError(signal)));
  });
}

function addAbortListener(signal: AbortSignal, listener: () => void) {
  if (signal.aborted) queueMicrotask(listener);
  return { [Symbol.dispose]: listen(signal, 'abort', listener) };
}

/** Only a program that has read `errorMonitor` can listen to it, so `emit` stays fast for all others. */
function monitorErrors({ prototype }: typeof EventEmitter): symbol {
  const errorMonitor = Symbol('events.errorMonitor');
  const { emit } = prototype;
  prototype.emit = function (this: EventEmitter, name: string | symbol, ...args: unknown[]) {
    if (name === 'error') emit.call(this, errorMonitor, ...args);
    return emit.call(this, name, ...args);
  };
  return errorMonitor;
}

/** Tells the host where each emitter is created, and which errors it emits. */
export function reportEmitters(): void {
  const module: typeof EventEmitter & { init(): void } = require('events/');
  const { init, prototype } = module;
  const { emit } = prototype;
  module.init = function () {
    system.creations!.created(this);
    init.call(this);
  };
  prototype.emit = function (this: EventEmitter, name: string | symbol, ...args: unknown[]) {
    if (name === 'error') system.creations!.carried(args[0], this);
    return emit.call(this, name, ...args);
  };
}

export function eventsModule(): typeof EventEmitter {
  const module = require('events/');
  defineLazy(module, 'errorMonitor', () => monitorErrors(module), true);
  Object.defineProperty(module, 'captureRejections', {
    get: () => false,
    set: (isWanted) => isWanted && unsupported('events.captureRejections'),
    enumerable: true,
  });
  return Object.assign(module, {
    once,
    addAbortListener,
    setMaxListeners() {},
    getMaxListeners: () => 0,
    captureRejectionSymbol: Symbol.for('nodejs.rejection'),
  });
}
