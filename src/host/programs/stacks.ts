/** Maps the stack traces of a program to its source files. Frames of the runtime and of the simulator are left out. */
import { SourceMap, type SourceMapping } from 'node:module';
import type { Bundle } from './bundle.js';
import { PROGRAM_FILE } from './runtime/host.js';

const FRAMES_MAX = 10;

export class Stacks {
  private map: SourceMap | undefined;
  private starts: readonly { readonly line: number; readonly path: string }[] | undefined;

  constructor(private readonly bundle: Bundle) {}

  /** Returns frames such as `at async save (src/store.ts:12:3)`, the innermost first. */
  frames(sites: readonly NodeJS.CallSite[]): string[] {
    const frames: string[] = [];
    for (const site of sites) {
      const place = this.placeOf(site);
      // The program's own frames may lie below many frames of packages.
      if (place === undefined || frames.length >= (place.includes('node_modules/') ? 1 : 2) * FRAMES_MAX)
        continue;
      const name = site.getFunctionName();
      frames.push(`at ${site.isAsync() ? 'async ' : ''}${name ? `${name} (${place})` : place}`);
    }
    return frames;
  }

  /**
   * Names the innermost stack frame of the program. If it is in a package, the innermost frame outside packages is
   * added.
   */
  callSite(sites: readonly NodeJS.CallSite[]): string | undefined {
    const places = sites.flatMap((site) => this.placeOf(site) ?? []);
    const own = places.find((place) => !place.includes('node_modules/'));
    return own === undefined || own === places[0] ? places[0] : `${places[0]}, called from ${own}`;
  }

  /** The module of the innermost frame. The source map would name the file from which a package was compiled. */
  fileOf(sites: readonly NodeJS.CallSite[]): string {
    const { code, sources, entry } = this.bundle;
    this.starts ??= code
      .split('\n')
      .flatMap((text, line) =>
        text.startsWith('// ') && sources.includes(text.slice(3)) ? { line, path: text.slice(3) } : [],
      );
    const at = sites.find((site) => site.getFileName() === PROGRAM_FILE)?.getLineNumber() ?? 0;
    return this.starts.findLast(({ line }) => line < at)?.path ?? entry;
  }

  private placeOf(site: NodeJS.CallSite): string | undefined {
    if (site.getFileName() !== PROGRAM_FILE) return undefined;
    this.map ??= new SourceMap(JSON.parse(this.bundle.map));
    const line = site.getLineNumber()! - 1;
    const column = site.getColumnNumber()! - 1;
    const entry: Partial<SourceMapping> = this.map.findEntry(line, column);
    const { generatedLine, originalSource: source, originalLine = 0, originalColumn = 0 } = entry;
    // The bundler's helpers, the entry point and the stand-ins for Node's modules have no source file.
    if (generatedLine !== line || source === undefined || /^<|^data:/.test(source)) return undefined;
    return `${source}:${originalLine + 1}:${originalColumn + 1}`;
  }
}
