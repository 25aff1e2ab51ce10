import { LAB_ORDER, LAYERS, NODE_FOLDERS, RENDERER_SHARED_FILES, TYPE_ONLY_IMPORTS } from './layers.mjs';

const layerRules = Object.entries(LAYERS).map(([folder, allowed]) => ({
  name: `layer-${folder.replace('/', '-')}`,
  comment: `${folder} may import ${allowed.length === 0 ? 'no other layer' : allowed.join(', ')}`,
  severity: 'error',
  from: { path: `^${folder}/` },
  to: {
    path: '^(core|electron|renderer)/',
    pathNot: [
      // test/tidy checks that the type-only imports are `import type`, which also covers Svelte components.
      `^(${[folder, ...allowed, ...(TYPE_ONLY_IMPORTS[folder] ?? [])].join('|')})/`,
      ...(folder === 'renderer' ? [RENDERER_SHARED_FILES.source] : []),
    ],
  },
}));

const toLabPattern = (entries) => `^core/lab/(${entries.join('|')})`;

const labRules = LAB_ORDER.map((entry, index) => ({
  name: `lab-order-${entry.replace(/\W.*/, '')}`,
  comment: `core/lab/${entry} may import only what precedes it in LAB_ORDER (build/layers.mjs).`,
  severity: 'error',
  from: { path: toLabPattern([entry]) },
  to: { path: '^core/lab/', pathNot: toLabPattern(LAB_ORDER.slice(0, index + 1)) },
}));

export default {
  forbidden: [
    ...layerRules,
    ...labRules,
    {
      name: 'lab-order-is-complete',
      comment: 'Add the folder to LAB_ORDER (build/layers.mjs).',
      severity: 'error',
      from: {},
      to: { path: '^core/lab/', pathNot: toLabPattern(LAB_ORDER) },
    },
    {
      name: 'lab-uses-the-cluster-interface',
      comment:
        'Use Cluster (core/lab/cluster/cluster.ts). Only its embedded implementation may import the broker.',
      severity: 'error',
      // Groups in log files are replayed with the coordinator's data structures.
      from: {
        path: '^core/lab/',
        pathNot: '^core/lab/(backends/embedded/|cluster/groups/)',
      },
      to: { path: '^core/(broker|log|coordinator)/' },
    },
    {
      name: 'embedded-cluster-is-private',
      comment: 'Only the composition root selects the implementation of Cluster.',
      severity: 'error',
      from: { pathNot: '^core/lab/(backends/embedded/|lab\\.ts$)' },
      to: { path: '^core/lab/backends/embedded/' },
    },
    {
      name: 'no-cycles',
      comment: 'Merge the files, or move the shared code into a third.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'nothing-unresolved',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: '^(svelte|electron|vite/client$)' },
    },
    {
      name: 'electron-stays-in-electron',
      severity: 'error',
      from: { pathNot: '^electron/' },
      to: { path: '^(node_modules/)?electron($|/)' },
    },
    {
      name: 'node-comes-in-through-platform',
      comment: 'Other layers must use Clock, Disk, Network and Random (ADR 0008).',
      severity: 'error',
      from: {
        path: '^(core|renderer)/',
        pathNot: [
          `^(${NODE_FOLDERS.join('|')})/`,
          // These use Node only for computation.
          '^core/protocol/(compression/|records/native-addon)',
          '^core/client/security/',
          '^core/lab/clients/producers/latency-histogram',
        ],
      },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'renderer-does-not-import-the-api-server',
      severity: 'error',
      from: { path: '^renderer/' },
      to: { path: '^core/lab-api/server\\.ts$' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'svelte', 'default'] },
  },
};
