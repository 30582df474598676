/** `process.stdin` and `node:readline`, for a program that communicates through its standard streams. */
import type { EventEmitter } from 'node:events';
import type Streams from 'node:stream';
import { stubs } from '../border.js';

type Builtin = (name: string) => unknown;

let stdin: Streams.Readable | undefined;

export function stdinOf(builtin: Builtin): Streams.Readable {
  const { Readable } = builtin('stream') as typeof Streams;
  stdin ??= Object.assign(new Readable({ read() {} }), { fd: 0 });
  return stdin;
}

const OF_TERMINALS = 'getCursorPos getPrompt prompt question setPrompt write';

/** Only reading by lines is simulated. */
export function readlineModule(builtin: Builtin): object {
  const events = builtin('events') as typeof EventEmitter;
  const { StringDecoder } = builtin('string_decoder') as typeof import('node:string_decoder');
  function createInterface(options: Streams.Readable | { readonly input: Streams.Readable }): object {
    const input = 'input' in options ? options.input : options;
    const reader = new events.EventEmitter();
    const decoder = new StringDecoder();
    let rest = '';
    const read = (chunk: string | Buffer) => {
      const lines = (rest + decoder.write(chunk)).split(/\r?\n/);
      rest = lines.pop()!;
      for (const line of lines) reader.emit('line', line);
    };
    const close = () => {
      input.off('data', read).pause();
      reader.emit('close');
    };
    input.on('data', read).once('end', () => {
      if (rest !== '') reader.emit('line', rest);
      close();
    });
    const control = (name: 'pause' | 'resume') => () => input[name]() && reader;
    return Object.assign(reader, stubs('readline.Interface', OF_TERMINALS), {
      input,
      close,
      pause: control('pause'),
      resume: control('resume'),
      [Symbol.asyncIterator]() {
        const lines = new (builtin('stream') as typeof Streams).Readable({ objectMode: true, read() {} });
        reader.on('line', (line) => lines.push(line)).once('close', () => lines.push(null));
        return lines[Symbol.asyncIterator]();
      },
    });
  }
  return { createInterface };
}
