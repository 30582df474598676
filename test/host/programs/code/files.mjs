/** Cases for `node:fs` and `createRequire`. They read an installed package, relative to the working directory. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { each, suite } from './suite.mjs';

const FOLDER = 'node_modules/redis-parser';
const FILE = `${FOLDER}/index.js`;
const PATHS = [FILE, FOLDER, `${FOLDER}/absent`, `${FILE}/below`, '', undefined];

/** Calls the three forms of a function with each path. */
const everyForm =
  (name, show, ...args) =>
  () =>
    each(
      ...[fs[`${name}Sync`], promisify(fs[name]), fs.promises[name]].flatMap((call) =>
        PATHS.map((path) => async () => show(await call(path, ...args))),
      ),
    );

const showStats = (stats) => [
  stats.isFile() && stats.size,
  stats.isDirectory(),
  stats.isSymbolicLink(),
  stats.mtime instanceof Date,
];

export const read = suite({
  bytes: everyForm('readFile', (bytes) => [bytes instanceof Buffer, bytes.length]),
  text: everyForm('readFile', String, 'base64'),
  stat: everyForm('stat', showStats),
  lstat: everyForm('lstat', showStats),
  access: everyForm('access', String),
  readlink: everyForm('readlink', String),
  names: everyForm('readdir', (names) => names.sort()),
  types: everyForm('readdir', (all) => all.map((one) => [one.name, one.parentPath, one.isFile()]).sort(), {
    withFileTypes: true,
  }),
  recursive: () => fs.readdirSync(FOLDER, { recursive: true }).sort(),
  exists: () => [...PATHS, pathToFileURL(FILE)].map(fs.existsSync),
  error: () =>
    fs.promises.readFile('absent').catch((error) => [error.message, error.errno, error.syscall, error.path]),
  descriptors() {
    const fd = fs.openSync(FILE);
    const buffer = Buffer.alloc(8);
    return each(
      () => [
        fs.readSync(fd, buffer, 0, 4, null),
        fs.readSync(fd, buffer, { offset: 4, position: 9 }),
        String(buffer),
      ],
      () => promisify(fs.read)(fd, buffer, 0, 2, null),
      () => [fs.readFileSync(fd, 'utf8'), fs.readSync(fd, buffer), fs.closeSync(fd)],
      () => fs.fstatSync(fd),
    );
  },
  async handle() {
    const file = await fs.promises.open(FILE);
    return [await file.read(Buffer.alloc(3), 0, 3), await file.readFile('utf8'), await file.close()];
  },
  streams: () =>
    each(
      ...PATHS.slice(0, 3).map(
        (path) => () =>
          fs
            .createReadStream(path, { start: 2, end: 20, highWaterMark: 8, encoding: 'utf8' })
            .reduce((a, b) => a + b),
      ),
    ),
  require() {
    const load = createRequire(resolve(FILE));
    const names = [
      './package.json',
      './package',
      'redis-errors/package.json',
      'node:os',
      './absent',
      'absent',
      '@absent/too',
    ];
    return each(...names.map((name) => () => load(name).name), () => basename(load.resolve('redis-errors')));
  },
});
