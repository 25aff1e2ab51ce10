import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { getPartitionLog } from '../../../support/lab/embedded-broker.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';
import { fixturePath } from '../../../support/system/files.ts';

const LOGS = fixturePath('log-dirs/txn-basic/data');

describe('a corrupt state file', () => {
  it.each([
    ['is truncated', (text: string) => text.slice(0, -10)],
    ['has an invalid claim', (text: string) => text.replace('"demo"', '"demo", "hasExternalWrites": 0')],
  ])('that %s costs no topic or record', async (_title, corrupt) => {
    const sandbox = await SandboxLab.start();
    const { lab } = sandbox;
    await lab.createTopic('mine', 1);
    await lab.workspaces.createDemoTopic({ name: 'claimed', partitions: 1, overrides: {} });
    for (const topic of ['mine', 'claimed'])
      await lab.writeSeedRecords(topic, [{ partition: 0, key: 'k', value: 'v' }]);
    await lab.stop();
    const path = `${lab.directory}/fencepost-lab.json`;
    const contents = corrupt(fs.readFileSync(path, 'utf8'));
    fs.writeFileSync(path, contents);

    const restarted = await sandbox.restart();

    for (const topic of ['mine', 'claimed'])
      expect(getPartitionLog(restarted.lab, topic, 0).logEndOffset).toBe(1);
    const { corruptSettings } = await restarted.calls['lab.describe'](null);
    expect(fs.readFileSync(corruptSettings?.backup ?? '', 'utf8')).toBe(contents);
  });

  it.each(['connections', 'recentPaths', 'windowSettings', 'course.progress'])(
    'is reported once, at start-up, if %s has the wrong shape',
    async (key) => {
      const sandbox = await SandboxLab.start();
      sandbox.lab.state.write(key, 'wrong');
      const second = await sandbox.restart();
      expect((await second.calls['lab.describe'](null)).corruptSettings).not.toBeNull();
      expect((await (await second.restart()).calls['lab.describe'](null)).corruptSettings).toBeNull();
    },
  );
});

describe('recent paths', () => {
  it('keeps the latest ten, without duplicates, across a restart', async () => {
    const sandbox = await SandboxLab.start();
    const paths = fs
      .readdirSync(LOGS)
      .filter((name) => /-\d+$/.test(name))
      .map((name) => `${LOGS}/${name}`);
    for (const path of [...paths, LOGS, `${LOGS}/`]) await sandbox.calls['opened.open']({ path });
    const { calls } = await sandbox.restart();
    expect(await calls['recent.list'](null)).toEqual([LOGS, ...paths.reverse().slice(0, 9)]);
    await calls['recent.clear'](null);
    expect(await calls['recent.list'](null)).toEqual([]);
  });

  it('stores a relative path as an absolute one', async () => {
    const { lab } = await SandboxLab.start();
    await lab.recentPaths.track('./test/', async () => null);
    expect(lab.recentPaths.list()).toEqual([fs.realpathSync.native('test').replaceAll('\\', '/')]);
  });

  it('forgets a path that no longer exists, but not one that fails for another reason', async () => {
    const { lab, calls } = await SandboxLab.start();
    for (const path of [LOGS, `${LOGS}/gone`]) await lab.recentPaths.track(path, async () => null);
    await expect(calls['opened.open']({ path: `${LOGS}/gone` })).rejects.toThrow('does not exist');
    await expect(lab.recentPaths.track(LOGS, () => Promise.reject(new Error('busy')))).rejects.toThrow(
      'busy',
    );
    expect(await calls['recent.list'](null)).toEqual([LOGS]);
  });
});

it('diagnostics list the versions and the latest event types, and no names, records or connections', async () => {
  const { lab, calls } = await SandboxLab.start();
  lab.state.write('connections', [{ username: 'hunter2', encryptedSecrets: 'hunter2' }]);
  await lab.createTopic('hunter2', 1);
  for (let i = 0; i < 300; i++)
    lab.bus.publish('opened.changed', { opened: 'hunter2', what: 'opened', revision: i });
  await lab.writeSeedRecords('hunter2', [{ partition: 0, key: 'hunter2', value: 'hunter2' }]);

  const text = await calls['app.diagnostics']({ error: 'Error: failed' });

  expect(text).toContain(`Node ${process.versions.node}`);
  expect(text).toContain('Error: failed');
  expect(text).not.toContain('hunter2');
  const events = text.split('Recent events\n')[1]?.trimEnd().split('\n') ?? [];
  expect(events).toHaveLength(200);
  expect(events.filter((line) => !/^[\d:.TZ-]+ \w+\.\w+$/.test(line))).toEqual([]);
  expect(events.join()).toContain('log.appended');
});
