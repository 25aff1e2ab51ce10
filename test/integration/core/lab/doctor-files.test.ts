/** Diagnoses log directories that Apache Kafka wrote. */
import fs from 'node:fs';
import path from 'pathe';
import { expect, it, onTestFinished } from 'vitest';
import { formatDiagnosisJson, formatDiagnosisText } from '#core/cli/format-diagnosis.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
  toNativePath,
} from '../../../support/system/files.ts';

const FIXTURES = fixturePath();

async function start() {
  const { calls } = await SandboxLab.start();
  return async (fixture: string, errorText?: string) => {
    const { id } = await calls['opened.open']({ path: toNativePath(path.resolve(FIXTURES, fixture)) });
    return calls['doctor.diagnose']({ source: id, verifiesFiles: true, errorText });
  };
}

it.each(['txn-basic', 'txn-tv1'])('names the blocked LSO and both fenced producers in %s', async (name) => {
  const diagnosis = await (await start())(`log-dirs/${name}`);
  expect(diagnosis.findings.filter(({ severity }) => severity !== 'info')).toMatchObject([
    { code: 'lso-blocked', topic: 'orders', partition: 2, transactionalId: 'tx-open' },
    { code: 'producer-fenced', transactionalId: 'tx-zombie', cause: 'new-instance' },
    { code: 'producer-fenced', transactionalId: 'tx-timeout', cause: 'timeout' },
  ]);
  expect(diagnosis.skipped).toEqual([]);
  expect(JSON.parse(formatDiagnosisJson(diagnosis)).findings[0]).toMatchObject({
    message: expect.stringContaining('tx-open (PID 6, epoch 0)'),
    command:
      'kafka-transactions.sh --bootstrap-server localhost:9092 describe-producers --topic orders --partition 2',
  });
  expect(formatDiagnosisText(diagnosis)).toContain('0 errors, 3 warnings');
});

it('narrows the causes of a pasted error to the producer that it names', async () => {
  const diagnose = await start();
  const explain = async (text: string, fixture = 'log-dirs/txn-tv1') =>
    (await diagnose(fixture, `ProducerFencedException ${text}`)).explanation?.causes.map(
      ({ status, cause }) => `${status} ${cause}`,
    );
  const unknown = ['unknown new-instance', 'unknown timeout', 'unknown ended-transaction'];
  const ended = 'ruled-out ended-transaction';
  expect(await explain('')).toEqual(['confirmed new-instance', 'confirmed timeout', ended]);
  expect(await explain('in tx-zombie.')).toEqual(['confirmed new-instance', 'ruled-out timeout', ended]);
  expect(await explain('[transactionalId=tx-timeout]')).toEqual([
    'confirmed timeout',
    'ruled-out new-instance',
    ended,
  ]);
  expect(await explain('[transactionalId=elsewhere]')).toEqual(unknown);
  expect(await explain('', 'log-dirs/txn-basic/data/orders-2')).toEqual(unknown);
});

it('has no warnings for healthy directories', async () => {
  const diagnose = await start();
  for (const name of ['plain', 'idempotent', 'logappendtime', 'delete-records', 'old-formats']) {
    const { findings } = await diagnose(`log-dirs/${name}/data`);
    expect(
      findings.filter(({ severity }) => severity !== 'info'),
      name,
    ).toEqual([]);
  }
});

it.each([
  ['rolled', [34]],
  ['compacted', [112, 112, 112]],
])('warns in %s at the offsets where Kafka’s read_committed consumer stopped', async (name, offsets) => {
  const { findings } = await (await start())(`log-dirs/${name}`);
  expect(findings.filter(({ severity }) => severity !== 'info')).toMatchObject(
    offsets.map((lso) => ({ code: 'lso-blocked', observation: { params: { lso } } })),
  );
});

it('does not rule out a blocked LSO in a partition that the directory lacks', async () => {
  const copy = createTestDirectory();
  onTestFinished(() => removeRecursively(copy));
  const filter = (file: string) => !file.endsWith('orders-2');
  copyRecursively(path.join(FIXTURES, 'log-dirs/txn-basic/data'), copy, filter);
  const { skipped } = await (await start())(copy);
  expect(skipped).toMatchObject([
    { codes: expect.arrayContaining(['lso-blocked']), reason: { params: { partition: 'orders-2' } } },
  ]);
});

it('reports a copy without indexes and producer snapshots as one note without a command', async () => {
  const copy = createTestDirectory();
  onTestFinished(() => removeRecursively(copy));
  const filter = (file: string) => !/(?:index|\.snapshot)$/.test(file);
  copyRecursively(path.join(FIXTURES, 'log-dirs/txn-basic/data'), copy, filter);
  const { findings } = await (await start())(copy);
  expect(findings.filter(({ code }) => code === 'corrupt-file' || code === 'missing-indexes')).toMatchObject([
    { code: 'missing-indexes', severity: 'info', command: null },
  ]);
});

it('skips the hanging check if the coordinator state is missing', async () => {
  const { findings, skipped } = await (await start())('log-dirs/txn-basic/data/orders-2');
  expect(findings).toMatchObject([{ code: 'lso-blocked', producerId: 6, transactionalId: undefined }]);
  expect(skipped[0]?.codes).toContain('hanging-transaction');
});

it('reports corrupt segments, indexes and producer snapshots', async () => {
  const diagnose = await start();
  const names = fs
    .readdirSync(`${FIXTURES}/corrupt`)
    .filter((name) => /^(bit|cut|index|snapshot)-/.test(name));
  expect(names).toHaveLength(15);
  for (const name of names) {
    const { findings, explanation } = await diagnose(`corrupt/${name}/data`, 'CORRUPT_MESSAGE');
    expect(findings[0]?.code, name).toBe('corrupt-file');
    expect(explanation?.causes[0]?.observation, name).toEqual(findings[0]?.observation);
  }
});

it.each([
  ['deleted', 'does not exist'],
  ['emptied', 'contains no partitions'],
])('fails if the directory was %s after it was opened', async (change, reason) => {
  const { calls } = await SandboxLab.start();
  const directory = createTestDirectory();
  const remove = () => fs.promises.rm(directory, { recursive: true, force: true, maxRetries: 5 });
  onTestFinished(remove);
  copyRecursively(`${FIXTURES}/log-dirs/plain/data`, directory);
  const { id } = await calls['opened.open']({ path: directory });
  const diagnose = () => calls['doctor.diagnose']({ source: id, verifiesFiles: true });
  await diagnose();
  await remove();
  if (change === 'emptied') fs.mkdirSync(directory);
  await expect(diagnose()).rejects.toThrow(reason);
});

it('counts the other corrupt segments of a partition', async () => {
  const copy = createTestDirectory();
  onTestFinished(() => removeRecursively(copy));
  copyRecursively(path.join(FIXTURES, 'log-dirs/rolled/data'), copy);
  for (const baseOffset of ['0', '2'])
    fs.truncateSync(path.join(copy, 'by-time-0', `${baseOffset.padStart(20, '0')}.log`), 30);
  const { findings } = await (await start())(copy);
  expect(findings.filter(({ code }) => code === 'corrupt-file')).toMatchObject([
    { observation: { key: 'diagnosis.withOmitted', params: { count: 1 } } },
  ]);
});
