import fs from 'node:fs';
import { expect, type TestContext, test } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { CommandRunner } from '#core/verify/trial/user-commands.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

function read({ onTestFinished }: TestContext, script: string) {
  const host = new ApplicationHost([]);
  onTestFinished(() => host.close());
  const commands = { read: formatCommandLine([process.execPath, '-e', script]) };
  return new CommandRunner(host, commands, 60_000).run('read', {
    bootstrap: '',
    tmp: '',
    trial: '1',
    port: '0',
  });
}

test('keeps a row that spans many chunks whole', async (context) => {
  const { stdout } = await read(
    context,
    "console.log('한'.repeat(1e5) + 'rec001x'); process.stdout.write('last')",
  );
  expect(stdout.map(({ length }) => length)).toEqual([100_007, 4]);
});

test('makes Python write UTF-8 to the pipe, whatever the code page', async (context) => {
  expect((await read(context, 'console.log(process.env.PYTHONIOENCODING)')).stdout).toEqual(['utf-8']);
});

test.concurrent.for([
  ['many rows', "for (let n = 0; n < 9; n++) console.log('x'.repeat(1e6))"],
  ['a row that never ends', "process.stdout.write(' '.repeat(9e6)); setInterval(Date, 1e3)"],
] as const)('names the limit that is exceeded by %s', async ([, script], context) => {
  await expect(read(context, script)).rejects.toThrow('8000000 characters');
});

test('quotes only the start of a long error', async (context) => {
  const { failure } = await read(context, "console.error('x'.repeat(1e4)); process.exitCode = 1");
  expect(failure?.text).toMatch(/status 1: "x{2000}"/);
});

const IS_WINDOWS = process.platform === 'win32';
const FOLDERS = ['plain', 'Kim Min', `O'Neil & 민수 (1) $HOME %OS% ^;${IS_WINDOWS ? '' : '"`\\\t*'}`];
/** The ways to write a placeholder, each with the argument that the program receives. */
const FORMS: readonly (readonly [string, string])[] = [
  ['{tmp}', 'TMP'],
  ['{tmp}/{id}.db', 'TMP/rec001x.db'],
  ['"{tmp}/x y"', 'TMP/x y'],
  ['"{tmp}"/x', 'TMP/x'],
  ['sqlite:///{tmp}/db', 'sqlite:///TMP/db'],
  [`"attach '{tmp}/db'"`, "attach 'TMP/db'"],
  ['{bootstrap}', '127.0.0.1:1,127.0.0.1:2'],
  ['{other}', '{other}'],
  ...(IS_WINDOWS
    ? ([['{tmp}\\rows', 'TMP\\rows']] as const)
    : ([
        ["'{tmp}'", 'TMP'],
        [`'{"path":"{tmp}"}'`, '{"path":"TMP"}'],
        ["'a\\'{tmp}\\\"{tmp}", 'a\\TMP"TMP'],
        ['"$(printf %s {tmp})/(x){tmp}"', 'TMP/(x)TMP'],
        ['"`printf %s \'{tmp}\'`"', 'TMP'],
      ] as const)),
];

async function runCheck({ onTestFinished }: TestContext, check: string, tmp: string, args: string[] = []) {
  const host = new ApplicationHost([]);
  onTestFinished(() => host.close());
  const values = { bootstrap: '127.0.0.1:1,127.0.0.1:2', tmp, trial: '1', port: '0', id: 'rec001x' };
  const { stdout, failure } = await new CommandRunner(host, { check }, 60_000).run('check', values, args);
  expect(failure).toBeUndefined();
  return stdout;
}

const PRINT = formatCommandLine([process.execPath, '-p', "process.argv.slice(1).join('\\n')"]);

test.for(FOLDERS)('passes the folder %s whole, however a command quotes it', async (folder, context) => {
  const tmp = `C:/Users/${folder}/t1`;
  const command = [PRINT, ...FORMS.map(([written]) => written)].join(' ');
  expect(await runCheck(context, command, tmp, [`${tmp}/input.jsonl`])).toEqual([
    ...FORMS.map(([, received]) => received.replaceAll('TMP', () => tmp)),
    `${tmp}/input.jsonl`,
  ]);
});

test('keeps the quotes that a command has for another program', async (context) => {
  const command = `${PRINT} "open(\\"{tmp}/db\\")" {tmp}`;
  expect(await runCheck(context, command, '/a b')).toEqual(['open("/a b/db")', '/a b']);
});

test('redirects into a folder with a space', async (context) => {
  const root = createTestDirectory();
  context.onTestFinished(() => removeRecursively(root));
  fs.mkdirSync(`${root}/Kim Min`);
  await runCheck(context, 'echo {id}> {tmp}/rows', `${root}/Kim Min`);
  expect(listRecursively(root).sort()).toEqual(['Kim Min', 'Kim Min/rows']);
});

test('ignores the quotes in comments and here-documents', async (context) => {
  requireFeature(context, 'shell');
  const command = "# Kim's rows\ncat <<'EOF'\nit's {tmp}\nEOF\nprintf '%s\\n' {tmp}";
  expect(await runCheck(context, command, '/a b')).toEqual(["it's /a b", '/a b']);
});
