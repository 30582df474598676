/** The keys through which files share definitions. They are resolved before the scenario is read. */
import { mapValues, type Node } from '../../language/document.js';
import { ruled, settings } from '../../language/setting.js';
import { listOf } from '../keys/shared.js';

export const VARIABLE_NAME = '[A-Za-z_][\\w-]*';

/** Keys with this prefix hold anchors and notes. They are allowed at the top level, and among the keys of a group. */
export const EXTENSION = 'x-';

export const SHARING = settings({
  extends: ruled(
    'The file that this file changes. Mappings are merged, other values are replaced, and null removes a key. Inherited expectations stay, unless this file gives one another bound, or lists it as an item with the key `drop`.',
    { type: 'string', examples: ['base.yaml'] },
  ),
  include: ruled(
    'The files whose definitions are joined with those of this file. Their lists, such as expect, are concatenated. A name or a setting that two files define is an error.',
    { anyOf: [{ type: 'string' }, listOf({ type: 'string' })], examples: [['teams/search.yaml']] },
  ),
  vars: ruled(
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the notation of variables
    'Variables with their defaults. `${NAME}` in any file of the scenario stands for the value, and `$${` for a literal `${`. The path vars.NAME changes a variable in --set, --vary and sweep.',
    {
      type: 'object',
      propertyNames: { pattern: `^${VARIABLE_NAME}$` },
      additionalProperties: { type: ['string', 'number', 'boolean'] },
      examples: [{ rate: '100/s' }],
    },
  ),
});

export const withoutKeys = (node: Node, isRemoved: (key: string) => boolean): Node =>
  node.kind === 'map' ? { ...node, entries: node.entries.filter(({ key }) => !isRemoved(key)) } : node;

const isExtension = (key: string): boolean => key.startsWith(EXTENSION);

/** Removes the `x-` keys. Elsewhere, such a key is a name, as that of a group `x-ray`. */
export const withoutExtensions = (root: Node): Node =>
  mapValues(withoutKeys(root, isExtension), (section, key) =>
    key === 'nodes' || key === 'clients'
      ? mapValues(section, (group) => withoutKeys(group, isExtension))
      : section,
  );
