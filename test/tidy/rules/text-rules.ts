import { EVENTS } from '#core/events/events.ts';
import { VIEW_FILES } from '../../../build/layers.mjs';
import type { TrackedFile } from '../tracked-files.ts';

/** Checks one repository convention in a file and returns a message per violation. */
export type TextRule = (file: TrackedFile) => readonly string[];

function reportMatches(file: TrackedFile, pattern: RegExp, message: string): string[] {
  return file.lines.flatMap((line, i) =>
    pattern.test(line) ? [`${file.path}:${i + 1}: ${message}: ${line.trim().slice(0, 90)}`] : [],
  );
}

/** Forbids unfinished-work markers and focused tests. */
export const noLeftOvers: TextRule = (file) =>
  reportMatches(
    file,
    new RegExp(`\\b(${['TO' + 'DO', 'FIX' + 'ME', 'XX' + 'X'].join('|')})\\b|\\.only\\(`),
    'to-do comment or focused test',
  );

/** Requires a reason on the same line as a lint or type suppression. */
export const suppressionsHaveReasons: TextRule = (file) =>
  reportMatches(
    file,
    /@ts-(ignore|nocheck)|@ts-expect-error\s*$|biome-ignore [\w/]+:?\s*$/,
    'suppression without a reason',
  );

/** Forbids the product and its build to name a path in test/, so that editing a fixture never changes what is shipped. */
export const noShippedTestFiles: TextRule = (file) =>
  /^(core|electron|renderer|build)\//.test(file.path) && !/^build\/(lib\/)?test\b/.test(file.path)
    ? reportMatches(file, /['"](\.\.?\/)*test\//, 'move the file out of test/')
    : [];

/** Forbids raw HTML in the renderer. */
export const noRawHtml: TextRule = (file) =>
  file.path.startsWith('renderer/') ? reportMatches(file, /\{@html/, 'raw markup') : [];

/** Forbids await blocks, because an error in one of their branches bypasses every `PanelBoundary`. */
export const noAwaitBlocks: TextRule = (file) =>
  file.path.startsWith('renderer/') ? reportMatches(file, /\{#await/, 'use a LiveView or an InputQuery') : [];

/** Requires views to test a source's capabilities. Only the source selector lists sources by kind. */
export const noSourceKindTests: TextRule = (file) =>
  file.path.startsWith('renderer/') && !file.path.endsWith('/source-choices.ts')
    ? reportMatches(file, /source\.kind [!=]==/i, 'use source.capabilities')
    : [];

/** Forbids the options and calls that Electron's security checklist warns against (SECURITY.md). */
export const noUnsafeElectronApis: TextRule = (file) =>
  file.path.startsWith('electron/')
    ? reportMatches(
        file,
        /allowRunningInsecureContent|experimentalFeatures|enableBlinkFeatures|openExternal/,
        'unsafe Electron API',
      )
    : [];

/** Requires the injected `Random`, so that runs are reproducible. */
export const noMathRandomInCore: TextRule = (file) =>
  file.path.startsWith('core/') && !file.path.startsWith('core/platform/')
    ? reportMatches(file, /Math\.random/, 'use the Random interface')
    : [];

const EVENT_TYPE = `'(${Object.keys(EVENTS).join('|').replaceAll('.', '\\.')})'`;
/** Message keys can equal event types, so a type is reported only where it is compared or listed. */
const EVENT_USE = new RegExp(
  `\\b(AnyEvent|LabEvent)\\b|\\bjournal\\.\\w|\\bbus\\.subscribe\\b|([=!]== |case |\\[)${EVENT_TYPE}`,
);

/** Forbids view code to import event types, read a journal or match events, so that all views agree with the history. */
export const viewsUseHistory: TextRule = (file) =>
  VIEW_FILES.test(file.path) ? reportMatches(file, EVENT_USE, 'use core/history instead of events') : [];

/** Forbids Node's globals in the history, which also runs in a page. dependency-cruiser checks its imports. */
export const historyIsPortable: TextRule = (file) =>
  file.path.startsWith('core/history/')
    ? reportMatches(file, /\b(Buffer|NodeJS)\b|\brequire\(|'node:/, 'Node API in the history')
    : [];

/** Allows colour literals only in tokens.css. */
export const noColourLiterals: TextRule = (file) =>
  file.path.startsWith('renderer/') && !file.path.endsWith('tokens.css') && /\.(svelte|css)$/.test(file.path)
    ? reportMatches(
        file,
        /#[0-9a-f]{3,8}\b(?![-\w])(?!['"`)]*\s*[=(])|\brgba?\(|\bhsla?\(/i,
        'colour literal',
      ).filter((line) => !/href|url\(#|\{#/.test(line))
    : [];

/** WebKit needs a prefix for this shorthand, and a variable makes the unprefixed declaration override it with `none`. */
export const noVariablesInTextDecoration: TextRule = (file) =>
  file.path.startsWith('renderer/')
    ? reportMatches(file, /text-decoration:.*var\(/, 'use text-decoration-color')
    : [];

/** Requires exactly one top-level heading per document, for tables of contents. */
export const documentsHaveOneTitle: TextRule = (file) => {
  if (!file.path.endsWith('.md')) return [];
  const withoutCode = file.text.replace(/^```[\s\S]*?^```/gm, '');
  const titles = withoutCode.split('\n').filter((line) => line.startsWith('# ')).length;
  return titles === 1 ? [] : [`${file.path}: ${titles} titles`];
};

/** The tests that call the product's inner layers. Those of the window pass native paths, as a user does. */
const VITEST_FILES = /^test\/(unit|integration|property|regression|simulation|wire|support(?!\/system\/))\//;

/** Forbids the sources of paths that have backslashes on Windows, or that other users share. */
export const testPathsArePortable: TextRule = (file) =>
  VITEST_FILES.test(file.path)
    ? reportMatches(
        file,
        /'node:path'|\b(tmpdir|mkdtemp(Sync)?|fileURLToPath)\(|import\.meta\.(dir|file)name|readdirSync\(.*recursive/,
        'use test/support/system/files.ts and pathe',
      )
    : [];

/** Forbids skipping a test by the name of the system, or without a reason. */
export const skipsUseProbes: TextRule = (file) =>
  /^test\/(?!tidy)/.test(file.path)
    ? reportMatches(file, /\.(skipIf|runIf)\(|\bskip\(.*process\.platform/, 'use requireFeature')
    : [];

/** A static import of an addon can stop start-up, and a dynamic one fails inside an asar archive. */
export const noImportedAddons: TextRule = (file) =>
  /^(core|electron)\//.test(file.path)
    ? reportMatches(
        file,
        /(from |(?<!typeof )import\()'(@node-rs|@mongodb-js|lz4-napi|snappy)/,
        'use loadNativeAddon',
      )
    : [];

/** Requires the CLI's output functions, which escape control characters. An empty write only flushes. */
export const noUnescapedCliOutput: TextRule = (file) =>
  file.path.startsWith('core/cli/') && !/\/(command|standard-output)\.ts$/.test(file.path)
    ? reportMatches(file, /process\.std(out|err)\.write\((?!'')/, 'use writeStdout or writeStderr')
    : [];
