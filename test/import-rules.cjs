/** Which folder may import which. `import-rules.test.ts` checks this with dependency-cruiser. */

/** Each folder may import from itself and from the folders in its list. */
const MAY_IMPORT = {
  'src/kernel': [],
  'src/model': ['src/kernel'],
  'src/language': ['src/kernel'],
  'src/analysis': ['src/kernel', 'src/language'],
  'src/sim': ['src/(kernel|model|language|analysis)'],
  'src/scenario': ['src/(kernel|model|language|analysis|sim)'],
  'src/import': ['src/(kernel|language|analysis)'],
  'src/experiment': ['src/(kernel|model|language|analysis|sim|scenario|import)'],
  'src/host': ['src', 'reports', 'models/index.ts', 'models/kit'],
  reports: ['src/(kernel|analysis)'],
  // Stricter rules for some subfolders.
  'src/sim/calls': ['src/(kernel|model|language)'],
  'src/sim/steps': ['src/(kernel|model|language)', 'src/sim/declared-groups.ts'],
  'src/sim/places': ['src/(kernel|model|language)'],
  'src/sim/world': ['src/(kernel|model|language|analysis)', 'src/sim/(calls|places)'],
  'src/analysis/check': ['src/(kernel|analysis)'],
  'reports/charts': ['src/(kernel|analysis)', 'reports/[^/]+.ts'],
  'models/kit/(eviction|partitioners)': ['src/kernel', 'models/kit/partitioners/index.ts'],
};

/** The folders of `src/experiment`. Each may import only from those before it, and none from the loose files. */
const EXPERIMENT = ['run', 'evaluate', 'predict', 'explain', 'search', 'hunt'].map(
  (name) => `src/experiment/${name}`,
);

const OURS = '^(src|models|reports)/';
const forbid = (name, from, to) => ({ name, severity: 'error', from, to });
const within = (folders) => folders.map((folder) => `^${folder}(/|$)`);
const MODEL_API = ['src/model/index.ts', 'models/(kit|clocks)', 'models/[^/]+/api.ts', 'models/$1'];
const PLUGIN_API = ['src/plugin.ts', '(src/analysis|reports/charts)/toolkit.ts'];

module.exports = {
  forbidden: [
    forbid('no-cycles', {}, { circular: true }),
    ...Object.entries(MAY_IMPORT).map(([folder, others]) =>
      forbid(folder, { path: `^${folder}/` }, { path: OURS, pathNot: within([folder, ...others]) }),
    ),
    ...EXPERIMENT.map((folder, i) =>
      forbid(
        folder,
        { path: `^${folder}/` },
        { path: '^src/experiment/', pathNot: within(EXPERIMENT.slice(0, i + 1)) },
      ),
    ),
    // Built-in families use the same APIs as those of users.
    forbid(
      'models',
      { path: '^models/([^/]+)/', pathNot: '/(plugin/|family.ts|eviction/|partitioners/)' },
      { path: OURS, pathNot: within(MODEL_API) },
    ),
    forbid(
      'plugins',
      { path: '^models/([^/]+)/(plugin/|family.ts)' },
      { path: OURS, pathNot: within([...MODEL_API, ...PLUGIN_API]) },
    ),
    forbid(
      'node-only-in-host',
      { path: OURS, pathNot: ['^src/host/', '^reports/pages/'] },
      { dependencyTypes: ['core'] },
    ),
  ],
  options: {
    exclude: { path: '^models/examples/repository/' },
    doNotFollow: { path: 'node_modules' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: { extensions: ['.ts', '.js'] },
  },
};
