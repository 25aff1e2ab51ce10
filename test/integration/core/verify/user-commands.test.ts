import { expect, type TestContext, test } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { CommandRunner } from '#core/verify/trial/user-commands.ts';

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
