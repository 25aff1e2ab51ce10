import fs from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import packageJson from '../../package.json' with { type: 'json' };

const workflow = fs.readFileSync(new URL('../../.github/workflows/ci.yml', import.meta.url), 'utf8');
const { matrix } = parse(workflow).jobs.test.strategy;

test('the workflow uploads the installers before it tests them', () => {
  expect(workflow.slice(0, workflow.indexOf('npm run test:package'))).toContain('name: installers-');
});

test('the workflow packs the command line before it uploads the tarball', () => {
  expect(workflow.slice(0, workflow.indexOf('release/*.tgz'))).toContain('npm run package -- cli');
});

test('the workflow does not look up a release that it has just created', () => {
  expect(workflow.slice(workflow.indexOf('gh release create'))).not.toMatch(/gh release (view|upload)/);
});

test('only the job that makes a draft release for a version tag may write', () => {
  const { permissions, jobs } = parse(workflow);
  expect(permissions).toEqual({ contents: 'read' });
  expect(Object.keys(jobs).filter((name) => jobs[name].permissions)).toEqual(['release']);
  expect(jobs.release.if).toContain('refs/tags/v');
});

test('the workflow runs the full tier on Linux only', () => {
  expect(matrix.os).toEqual([expect.stringContaining('ubuntu')]);
  expect(JSON.stringify(matrix.include)).not.toContain('full');
});

test.each(['check', 'vitest', 'e2e', 'electron', 'screens'])(
  'the workflow runs every shard of the phase %s',
  (phase) => {
    const shards = (matrix.command as string[])
      .filter((command) => command.startsWith('test:full') && command.includes(phase))
      .map((command) => /--shard=(.+)/.exec(command)?.[1] ?? '1/1');
    expect(shards).not.toEqual([]);
    expect(shards).toEqual(shards.map((_, index) => `${index + 1}/${shards.length}`));
  },
);

test('the workflow tests the oldest supported version of Node', () => {
  const versions = [...workflow.matchAll(/node-version: (.+)/g)].map(([, version]) => `>=${version}`);
  expect(new Set(versions)).toEqual(new Set([packageJson.engines.node]));
});
