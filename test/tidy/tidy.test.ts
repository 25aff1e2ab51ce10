import { describe, expect, test } from 'vitest';
import { crossLayerImportsUseAlias, importsRespectLayers } from './rules/import-rules.ts';
import type { TextRule } from './rules/text-rules.ts';
import {
  documentsHaveOneTitle,
  historyIsPortable,
  noAwaitBlocks,
  noColourLiterals,
  noImportedAddons,
  noLeftOvers,
  noMathRandomInCore,
  noRawHtml,
  noShippedTestFiles,
  noSourceKindTests,
  noUnescapedCliOutput,
  noUnsafeElectronApis,
  noVariablesInTextDecoration,
  skipsUseProbes,
  suppressionsHaveReasons,
  testPathsArePortable,
  viewsUseHistory,
} from './rules/text-rules.ts';
import type { TrackedFile } from './tracked-files.ts';
import { readTrackedFiles } from './tracked-files.ts';

function createFile(path: string, text: string): TrackedFile {
  return { path, text, lines: text.split('\n') };
}

/** Each rule with a violating example, which proves that the rule can fail. */
const RULES: readonly { name: string; rule: TextRule; broken: TrackedFile }[] = [
  {
    name: 'no to-do comments or focused tests',
    rule: noLeftOvers,
    broken: createFile('core/log/a.ts', `// ${'TO'}DO later`),
  },
  {
    name: 'suppressions have reasons',
    rule: suppressionsHaveReasons,
    broken: createFile('core/a.ts', `// @ts-${'ignore'}`),
  },
  {
    name: 'nothing in test/ is shipped',
    rule: noShippedTestFiles,
    broken: createFile('build/build.mjs', "copy('test/fixtures/sample');"),
  },
  {
    name: 'tests use the same paths on every system',
    rule: testPathsArePortable,
    broken: createFile('test/support/snapshot/a.ts', "import { join } from 'node:path';"),
  },
  {
    name: 'a test is skipped only after a probe',
    rule: skipsUseProbes,
    broken: createFile('test/e2e/a.spec.ts', "test.skip(process.platform === 'win32', 'fails there');"),
  },
  {
    name: 'native addons are not imported',
    rule: noImportedAddons,
    broken: createFile('core/log/a.ts', "await import('@mongodb-js/zstd');"),
  },
  {
    name: 'the CLI escapes its output',
    rule: noUnescapedCliOutput,
    broken: createFile('core/cli/a-command.ts', 'process.stdout.write(text);'),
  },
  {
    name: 'no raw HTML in the renderer',
    rule: noRawHtml,
    broken: createFile('renderer/A.svelte', '{@html x}'),
  },
  {
    name: 'no await blocks in the renderer',
    rule: noAwaitBlocks,
    broken: createFile('renderer/A.svelte', '{#await details then value}'),
  },
  {
    name: 'views test capabilities, not the kind of a source',
    rule: noSourceKindTests,
    broken: createFile('renderer/A.svelte', "{#if source.kind === 'lab'}"),
  },
  {
    name: 'no unsafe Electron options or calls',
    rule: noUnsafeElectronApis,
    broken: createFile('electron/a.ts', 'shell.openExternal(url);'),
  },
  {
    name: 'no Math.random in core',
    rule: noMathRandomInCore,
    broken: createFile('core/log/a.ts', 'Math.random()'),
  },
  {
    name: 'colours are defined only in tokens.css',
    rule: noColourLiterals,
    broken: createFile('renderer/A.svelte', 'color: #fff;'),
  },
  {
    name: 'underlines work in WebKit',
    rule: noVariablesInTextDecoration,
    broken: createFile('renderer/A.svelte', 'text-decoration: underline dotted var(--text-3);'),
  },
  {
    name: 'documents have one title',
    rule: documentsHaveOneTitle,
    broken: createFile('docs/a.md', '# One\n# Two'),
  },
  {
    name: 'imports respect the layers',
    rule: importsRespectLayers,
    broken: createFile('core/client/a.ts', "import type { B } from '#core/broker/b.ts';"),
  },
  {
    name: 'views do not import event types',
    rule: viewsUseHistory,
    broken: createFile('core/lab/views/a.ts', "import type { AnyEvent } from '#core/events/event-bus.ts';"),
  },
  {
    name: 'views do not read a journal',
    rule: viewsUseHistory,
    broken: createFile('core/lab/calls/a.ts', 'lab.journal.since(0);'),
  },
  {
    name: 'views do not match events',
    rule: viewsUseHistory,
    broken: createFile('renderer/features/a.ts', "if (type === 'log.appended') count++;"),
  },
  {
    name: 'the history uses no Node APIs',
    rule: historyIsPortable,
    broken: createFile('core/history/a.ts', 'Buffer.from(text);'),
  },
  {
    name: 'cross-layer imports use #core/',
    rule: crossLayerImportsUseAlias,
    broken: createFile('core/log/a.ts', "import { B } from '../base/b.ts';"),
  },
];

describe.each(RULES)('$name', ({ rule, broken }) => {
  test('holds in every file', () => {
    expect(readTrackedFiles().flatMap((file) => rule(file))).toEqual([]);
  });
  test('reports a violating example', () => {
    expect(rule(broken)).not.toEqual([]);
  });
});
