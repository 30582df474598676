/**
 * Supports `emitDecoratorMetadata`, which NestJS and TypeORM need. The metadata depends on types, which esbuild does not
 * know, so the project's own TypeScript compiles the sources first. Its command line works in every version.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, parse, relative, resolve } from 'node:path';
import type { BuildOptions, BuildResult } from 'esbuild';
import { parse as parseJson } from 'jsonc-parser';
import { UsageError } from '../../kernel/thrown.js';
import { ancestorsOf } from './packages.js';

/** JavaScript with an inline source map, by the path of its source. */
type Compiled = Readonly<Record<string, string>>;

const TYPESCRIPT = /\.([cm]?)tsx?$/;

/** Replaces the settings that decide which files are written, and where. */
const OUTPUT = {
  noCheck: true,
  noEmit: false,
  noEmitOnError: false,
  composite: false,
  incremental: false,
  tsBuildInfoFile: null,
  declaration: false,
  declarationMap: false,
  declarationDir: null,
  emitDeclarationOnly: false,
  outFile: null,
  inlineSourceMap: false,
  sourceMap: true,
};

/** Compiles those of the files whose tsconfig.json asks for decorator metadata. */
export function compileWithMetadata(files: readonly string[]): Compiled {
  const sources = files.filter((file) => TYPESCRIPT.test(file));
  const configs = sources.map((file) => nearest(file, 'tsconfig.json'));
  return Object.fromEntries(
    [...new Set(configs)].flatMap((config) =>
      config && wantsMetadata(config)
        ? compile(
            config,
            sources.filter((_, i) => configs[i] === config),
          )
        : [],
    ),
  );
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

const above = (file: string, name: string) => ancestorsOf(dirname(file)).map((folder) => join(folder, name));

const nearest = (file: string, name: string): string | undefined => above(file, name).find(isFile);

function wantsMetadata(config: string | undefined, seen: readonly string[] = []): boolean | undefined {
  if (config === undefined || seen.includes(config)) return undefined;
  const { compilerOptions, extends: bases = [] } = parseJson(readFileSync(config, 'utf8')) ?? {};
  const inherited = [bases].flat().map((base: string) => {
    const paths = [resolve(dirname(config), base), ...above(config, `node_modules/${base}`)];
    const file = paths.flatMap((path) => [path, `${path}.json`, join(path, 'tsconfig.json')]).find(isFile);
    return wantsMetadata(file, [...seen, config]);
  });
  return compilerOptions?.emitDecoratorMetadata ?? inherited.findLast((each) => each !== undefined);
}

function compile(config: string, files: readonly string[]): (readonly [string, string])[] {
  const tsc = nearest(config, 'node_modules/typescript/bin/tsc');
  if (tsc === undefined)
    throw new UsageError(
      `${relative('.', config)} sets emitDecoratorMetadata, which needs TypeScript; install it in that project with: npm install --save-dev typescript`,
    );
  const outDir = mkdtempSync(join(tmpdir(), 'foretell-tsc-'));
  try {
    const rootDir = parse(config).root;
    const compilerOptions = { ...OUTPUT, outDir, rootDir, typeRoots: above(config, 'node_modules/@types') };
    writeFileSync(
      join(outDir, 'tsconfig.json'),
      JSON.stringify({ extends: config, compilerOptions, files, include: [] }),
    );
    const { stdout, stderr } = spawnSync(process.execPath, [tsc, '--project', outDir], { encoding: 'utf8' });
    return files.map((file) => {
      const output = join(outDir, relative(rootDir, file)).replace(TYPESCRIPT, '.$1js');
      if (!existsSync(output))
        throw new UsageError(`TypeScript did not compile ${relative('.', file)}: ${stdout}${stderr}`);
      const map = {
        ...JSON.parse(readFileSync(`${output}.map`, 'utf8')),
        sourceRoot: '',
        sources: [basename(file)],
      };
      const url = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`;
      return [file, readFileSync(output, 'utf8').replace(/(?<=sourceMappingURL=).*\s*$/, url)];
    });
  } finally {
    rmSync(outDir, { recursive: true });
  }
}

const BUILD = `
  const { esbuild, options, compiled } = JSON.parse(require('node:fs').readFileSync(0, 'utf8'));
  const load = ({ path }) => (path in compiled ? { contents: compiled[path], loader: 'js' } : undefined);
  const setup = (bundler) => bundler.onLoad({ filter: /tsx?$/ }, load);
  require(esbuild)
    .build({ ...options, plugins: [{ name: 'compiled', setup }] })
    .then((result) => ({ ...result, outputFiles: result.outputFiles.map(({ path, text }) => ({ path, text })) }))
    .catch(({ errors }) => ({ errors }))
    .then((result) => console.log(JSON.stringify(result)));`;

/** Like `buildSync`, with the compiled code in place of its sources. That needs a plugin, and so another process. */
export function buildCompiled(options: BuildOptions, compiled: Compiled): BuildResult {
  const input = JSON.stringify({
    esbuild: createRequire(import.meta.url).resolve('esbuild'),
    options,
    compiled,
  });
  const { stdout, stderr } = spawnSync(process.execPath, ['--eval', BUILD], {
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (!stdout) throw new Error(`the bundler failed: ${stderr}`);
  const result: BuildResult = JSON.parse(stdout);
  if (result.errors.length > 0) throw Object.assign(new Error('the bundler failed'), result);
  return result;
}
