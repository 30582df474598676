/** Converts chart specifications to SVG, in Node and in browsers. */
import type { ViewOptions } from 'vega';
import { invariant } from '../../src/kernel/invariant.js';
import type { Spec } from '../charts/index.js';

export interface Renderer {
  /**
   * A chart as SVG. Its ids begin with `name`, so that several charts fit on one page. Rejects with {@link
   * ChartProblem} if Vega-Lite or Vega reports a warning.
   */
  readonly svg: (name: string, spec: Spec) => Promise<string>;
}

/** A warning of Vega-Lite or Vega about a specification, which is always a bug in the chart. */
class ChartProblem extends Error {
  override readonly name = 'ChartProblem';
}

/** @param expr an interpreter for Vega expressions, needed if a content security policy forbids `eval` */
export function rendererOf(
  vega: Pick<typeof import('vega'), 'parse' | 'View' | 'loader' | 'resetSVGDefIds'>,
  lite: Pick<typeof import('vega-lite'), 'compile'>,
  expr?: ViewOptions['expr'],
): Renderer {
  return {
    async svg(name, spec) {
      const log = collectMessages();
      let svg: string;
      try {
        // Any JSON is accepted here, because the compiler reports what it does not support, which counts as an error.
        const input = spec as unknown as Parameters<typeof lite.compile>[0];
        const runtime = vega.parse(lite.compile(input, { logger: log.logger }).spec, undefined, {
          ast: expr !== undefined,
        });
        const view = new vega.View(runtime, {
          renderer: 'none',
          ...(expr && { expr }),
          loader: closedLoader(vega.loader()),
          logger: log.logger,
        });
        vega.resetSVGDefIds();
        svg = await view.toSVG();
        view.finalize();
      } catch (error) {
        throw new ChartProblem(`chart ${name}: ${log.text([error])}`);
      }
      if (log.messages.length > 0) throw new ChartProblem(`chart ${name}: ${log.text([])}`);
      return hoverTitles(roundCoordinates(ownIds(svg, name)));
    },
  };
}

type CompileOptions = NonNullable<Parameters<typeof import('vega-lite')['compile']>[1]>;
type Logger = NonNullable<CompileOptions['logger']>;

interface MessageLog {
  readonly logger: Logger;
  readonly messages: readonly string[];
  /** Joins all messages collected so far, plus those in `more`, into one text. */
  readonly text: (more: readonly unknown[]) => string;
}

/** A logger that collects warnings and errors. */
function collectMessages(): MessageLog {
  const messages: string[] = [];
  const textOf = (message: unknown): string => (message instanceof Error ? message.message : String(message));
  const keep = (...parts: readonly unknown[]) => {
    messages.push(parts.map(textOf).join(' '));
    return logger;
  };
  const ignore = () => logger;
  // The methods of Vega's logger return `this`, which an object literal cannot express in types.
  const logger = { level: ignore, error: keep, warn: keep, info: ignore, debug: ignore } as unknown as Logger;
  return { logger, messages, text: (more) => [...messages, ...more.map(textOf)].join('; ') };
}

/** A loader that refuses to fetch anything, because charts contain their data. */
function closedLoader<Loader extends object>(loader: Loader): Loader {
  const refuse = (): Promise<never> => Promise.reject(new ChartProblem('a chart may not load anything'));
  return { ...loader, load: refuse, sanitize: refuse, http: refuse, file: refuse };
}

/** Makes ids unique, because Vega counts them from 1 in every chart. */
function ownIds(svg: string, name: string): string {
  invariant(/^[a-z0-9-]+$/.test(name), 'a chart name is a plain identifier');
  return svg.replace(/\bid="([^"]+)"/g, `id="${name}-$1"`).replace(/url\(#([^)]+)\)/g, `url(#${name}-$1)`);
}

/** Rounds to a hundredth of a pixel, because further digits differ between versions of Node. */
function roundCoordinates(svg: string): string {
  return svg.replace(
    / (d|transform|x|y|x1|y1|x2|y2|width|height)="([^"]*)"/g,
    (_, attribute: string, text: string) => {
      const rounded = text.replace(/-?\d+\.\d+(e-?\d+)?|-?\d+e-?\d+/g, (digits) =>
        String(Number(Number(digits).toFixed(2))),
      );
      return ` ${attribute}="${rounded}"`;
    },
  );
}

/** Converts descriptions of marks to titles, which browsers show as tooltips. */
function hoverTitles(svg: string): string {
  return svg
    .replace(/ (aria-roledescription|role)="[^"]*"/g, '')
    .replace(
      /<(path|line|rect|text)((?: [^>]*?)?) aria-label="([^"]*)"([^>]*?)\/?>(<\/\1>)?/g,
      '<$1$2$4><title>$3</title></$1>',
    );
}
