/** Cases for writing with `node:fs`, and for `node:zlib`. Each case has its own folder. */
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { tmpdir } from 'node:os';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { each, suite } from './suite.mjs';

const TEXT = 'grüße '.repeat(20);

const inFolder = (run) => async () => {
  const folder = fs.mkdtempSync(`${process.argv[1]?.endsWith('real.mjs') ? tmpdir() : '/data'}/foretell-`);
  const result = await run((name) => `${folder}/${name}`);
  const names = fs.readdirSync(folder, { recursive: true }).sort();
  const contents = await each(...names.map((name) => () => fs.readFileSync(`${folder}/${name}`, 'hex')));
  fs.rmSync(folder, { recursive: true });
  return [result, names, contents];
};

const byPath = (form) =>
  inFolder((at) => {
    const calls = [
      ['writeFile', 'a', 'ü'],
      ['writeFile', 'a', 'x', { flag: 'wx' }],
      ['writeFile', 'absent/a', 'x'],
      ['appendFile', 'a', '00ff', 'hex'],
      ['appendFile', 'b', Uint8Array.of(1, 2, 3), { flush: true }],
      ['truncate', 'b', 5],
      ['copyFile', 'b', at('c')],
      ['copyFile', 'a', at('c'), fs.constants.COPYFILE_EXCL],
      ['link', 'a', at('hard')],
      ['mkdir', 'd'],
      ['mkdir', 'd'],
      ['rename', 'a', at('d')],
      ['rename', 'd', at('a')],
      ['rename', 'absent', at('a')],
      ['rename', 'a', at('d/a')],
      ['rename', 'b', at('d/a')],
      ['rmdir', 'd'],
      ['unlink', 'd/a'],
      ['unlink', 'd/a'],
      ['rmdir', 'd'],
      ['rm', 'd', { force: true }],
    ];
    return each(
      ...calls.map(
        ([name, path, ...args]) =>
          () =>
            form(name)(at(path), ...args),
      ),
    );
  });

export const read = suite({
  blocking: byPath((name) => fs[`${name}Sync`]),
  callbacks: byPath((name) => promisify(fs[name])),
  promises: byPath((name) => fs.promises[name]),
  handles: inFolder(async (at) => {
    const file = await fs.promises.open(at('a'), 'w+');
    const reader = await fs.promises.open(at('a'));
    return each(
      () => file.write('hello'),
      () => file.write(Buffer.from('abc'), 1, 2, 8),
      () => file.writev([Buffer.of(1), Buffer.of(2)]),
      () => file.read(Buffer.alloc(4), 0, 4, 3),
      () => file.writeFile(['x', 'y']),
      () => file.datasync(),
      async () => (await file.stat()).size,
      () => reader.write('x'),
      () => reader.close(),
      () => file.close(),
      () => file.close(),
      () => file.sync(),
    );
  }),
  streams: inFolder(async (at) => {
    const events = [];
    const output = fs.createWriteStream(at('a.gz'), { flush: true });
    for (const name of ['open', 'ready', 'finish', 'close']) output.on(name, () => events.push(name));
    await pipeline([TEXT, TEXT], zlib.createGzip(), output);
    const input = fs.createReadStream(at('a.gz'), { highWaterMark: 7 });
    await pipeline(input, zlib.createGunzip(), fs.createWriteStream(at('a')));
    fs.unlinkSync(at('a.gz'));
    return [events, await each(() => pipeline([TEXT], fs.createWriteStream(at('absent/a'))))];
  }),
  compression: () =>
    each(
      () => String(zlib.inflateSync(zlib.deflateSync(TEXT, { level: 9 }))),
      () => String(zlib.inflateRawSync(zlib.deflateRawSync(Buffer.from(TEXT)))),
      async () => String(await promisify(zlib.unzip)(await promisify(zlib.gzip)(TEXT))),
      () => promisify(zlib.gunzip)(zlib.gzipSync(TEXT).subarray(0, 20)),
      () => zlib.gunzipSync(TEXT),
      () => zlib.gzipSync(1),
    ),
  async 'a compressed response'() {
    const server = http.createServer((_, response) =>
      response.setHeader('Content-Encoding', 'gzip').end(zlib.gzipSync(TEXT)),
    );
    await once(server.listen(0), 'listening');
    return (await fetch(`http://localhost:${server.address().port}`)).text();
  },
});
