import { LAYERS, NODE_FOLDERS, RENDERER_SHARED_FILES, TYPE_ONLY_IMPORTS } from './layers.mjs';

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

export default {
  forbidden: [
    ...layerRules,
    {
      name: 'lab-uses-the-cluster-interface',
      comment:
        'Use Cluster (core/lab/sources/cluster.ts). Only its embedded implementation may import the broker.',
      severity: 'error',
      // Groups in log files are replayed with the coordinator's data structures.
      from: {
        path: '^core/lab/',
        pathNot: '^core/lab/(sources/embedded/|views/groups/(group-views|stored-groups)\\.ts$)',
      },
      to: { path: '^core/(broker|log|coordinator)/' },
    },
    {
      name: 'embedded-cluster-is-private',
      comment: 'Only the composition root selects the implementation of Cluster.',
      severity: 'error',
      from: { pathNot: '^core/lab/(sources/embedded/|lab\\.ts$)' },
      to: { path: '^core/lab/sources/embedded/' },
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
