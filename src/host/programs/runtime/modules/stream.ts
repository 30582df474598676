/** `node:stream`: the npm package `readable-stream`, with the buffer size of Node. */
import type Streams from 'node:stream';
import { stub, stubs } from '../border.js';

export const HIGH_WATER_MARK = 65_536;

let loaded: typeof Streams | undefined;

/** `node:buffer` must have been loaded before. */
export function streamModule(): typeof Streams {
  loaded ??= load();
  return loaded;
}

function load(): typeof Streams {
  // The main file of the package exports `Readable` where Node exports `Stream`.
  const module = require('readable-stream/lib/stream.js');
  module.setDefaultHighWaterMark(false, HIGH_WATER_MARK);
  module.Writable.writeKnownBuffer = stub('Writable.writeKnownBuffer');
  // The package declares these functions, but does not implement them.
  for (const name of ['Duplex', 'Readable', 'Writable'])
    Object.assign(module[name], stubs(name, 'fromWeb toWeb'));
  return module;
}
