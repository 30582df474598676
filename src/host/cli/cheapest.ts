/** `foretell size` with several `--vary`: finds the cheapest design that meets the SLO. */
import { cheapestCsv, cheapestSummary } from '../../../reports/pages/cheapest-page.js';
import { withInputNotes } from '../../experiment/explain/uncertainty/notes.js';
import { type GridAxis, numbersIn } from '../../experiment/search/cheapest/grid.js';
import { type CheapestSearch, findCheapest } from '../../experiment/search/cheapest/run.js';
import { axisOf } from '../../experiment/search/size/axis.js';
import { labelsOf } from '../../experiment/search/sweep.js';
import { assumptionsOf } from '../../scenario/assumptions.js';
import { currencyIn } from '../../scenario/price.js';
import { tryFolder } from '../files/read-write.js';
import { version } from '../files/version.js';
import { EXIT, UsageError } from './exit.js';
import { hashOf, homeOf, keepAndPrint, type OutputOptions, originOf, withReport } from './results.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from './runner.js';
import { readVaried } from './sizing.js';

type Search = Omit<CheapestSearch, 'axes' | 'varied'>;

/** Returns the exit code. */
export async function sizeSeveral(
  search: Search,
  varied: readonly string[],
  options: OutputOptions & RunnerOptions & { readonly sensitivity?: boolean },
): Promise<number> {
  const { source, fixed, request } = search;
  const loaded = await source.load(fixed);
  const { nodes, expect } = loaded.scenario;
  if (currencyIn(nodes) === undefined)
    throw new UsageError(
      `with several --vary, size finds the cheapest design, but ${source.file} has no prices. Add one to a node group, as in price: { node: $0.096/h }, or vary only one value`,
    );
  if (expect.slice(0, request.slo.length).every(({ kind }) => kind === 'cost'))
    throw new UsageError('the cheapest design needs an SLO other than cost, as in --slo "p99(app) < 200ms"');
  const { goal, precision } = request;
  const [unused] =
    Object.entries({ goal, precision, sensitivity: options.sensitivity }).find(([, given]) => given) ?? [];
  if (unused !== undefined) throw new UsageError(`--${unused} applies only to a search with one --vary`);
  const axes = axesOf(search, varied);
  const home = homeOf(options.out, source.file);
  tryFolder(home);
  const found = await withRunner(options, (runner) => findCheapest({ ...search, axes, varied }, runner));
  if (found === undefined) return exitUnlessInterrupted('inconclusive');
  const result = withInputNotes(found, loaded.scenario, varied);
  const assumptions = assumptionsOf(
    loaded,
    `The search varies ${axes.map(({ parameter }) => parameter.label).join(', ')}`,
  );
  await keepAndPrint(
    result,
    { home, name: `size-${hashOf([version(), source.sources(), result.rerun])}` },
    () =>
      withReport(new Map([['rows.csv', cheapestCsv(result)]]), options, (of) =>
        of.renderCheapest(result, {
          ...options,
          assumptions,
          origin: originOf([source], search.request.set),
        }),
      ),
    cheapestSummary,
    options,
  );
  if (result.interrupted) return exitUnlessInterrupted('inconclusive');
  if (result.answer !== null) return EXIT.pass;
  return result.designs.some(({ verdict }) => verdict === 'inconclusive') ? EXIT.inconclusive : EXIT.fail;
}

function axesOf(search: Search, varied: readonly string[]): readonly GridAxis[] {
  const axes = varied.map((text) => gridAxisOf(search, text));
  const paths = axes.map(({ parameter }) => parameter.path);
  const twice = paths.find((path, i) => paths.indexOf(path) < i);
  if (twice !== undefined) throw new UsageError(`--vary names ${twice} twice`);
  const labels = labelsOf(paths, search.source.loadAgain(search.fixed).scenario.nodes);
  return axes.map((axis, i) => ({ ...axis, parameter: { ...axis.parameter, label: labels[i]! } }));
}

/** A list of numbers with a common unit, such as `cores=1,2,4` or `target=50%,70%`. */
const LIST = /^([^=]+)=\s*([\d.]+([^\d\s,.()]*)(?:\s*,\s*[\d.]+\3)+)\s*$/;

/** Parses `path=range` or `path=list`. */
function gridAxisOf({ source, fixed }: Search, text: string): GridAxis {
  const [, path, items, unit] = LIST.exec(text) ?? [];
  const listed =
    items && [...new Set(items.split(',').map((item) => Number.parseFloat(item)))].sort((a, b) => a - b);
  const read = readVaried(
    source,
    listed ? `${path}=${listed[0]}${unit}..${listed.at(-1)}${unit}` : text,
    fixed,
  );
  if (read.open)
    throw new UsageError(
      `with several --vary, each needs a range or a list, as in ${read.path}=1..8 or ${read.path}=1,2,4,8`,
    );
  return { ...axisOf(read), numbers: listed || numbersIn(read) };
}
