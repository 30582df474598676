/** Adds the fault that begins a job, such as a migration, to a file that describes one job and has no faults. */

import { childOf, entriesIn, type Node, readDocument } from '../../language/document.js';
import { isNull } from '../../language/section.js';
import type { AnyFault } from '../../sim/faults/index.js';
import { declaredModel } from '../other-names.js';
import { afterSettings, nodeIn, type Override, put, textIn } from '../settings.js';
import { withVariables } from '../sharing/variables.js';

/**
 * Returns the document with that fault, or unchanged. The fault is added before the settings are applied, so that they
 * can move or remove it like a written one. The settings may also add or remove the job.
 */
export function withImpliedFault(
  root: Node,
  settings: readonly Override[],
  keywords: readonly AnyFault[],
  known: Parameters<typeof declaredModel>[1],
): Node {
  if (isWritten(childOf(root, 'faults'))) return root;
  const jobs = keywords.flatMap(({ name, begins, hitsModel }) => {
    if (begins === undefined) return [];
    const jobsIn = (document: Node) =>
      entriesIn(childOf(document, 'nodes')).filter(
        ({ key }) =>
          isWritten(nodeIn(document, `nodes.${key}.params.${begins}`)) &&
          declaredModel(textIn(document, `nodes.${key}.model`) ?? '', known) === hitsModel,
      );
    const isNamed = settings.some(({ path, value }) => path.includes(begins) || value.includes(begins));
    if (!isNamed && jobsIn(withVariables(root).root).length === 0) return [];
    const others = settings.filter(({ path }) => !/^faults\b/.test(path));
    return jobsIn(afterSettings(root, others)).map(({ key }) => ({ name, group: key }));
  });
  if (jobs.length !== 1) return root;
  const [{ name, group }] = jobs as [(typeof jobs)[number]];
  const fault = readDocument(JSON.stringify([{ [name]: group }]));
  const added = fault.ok ? put(root, 'faults', fault.root, root.offset) : [];
  return Array.isArray(added) ? root : added;
}

const isWritten = (node: Node | undefined): boolean => node !== undefined && !isNull(node);
