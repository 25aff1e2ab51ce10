import fs from 'node:fs';
import path from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { CHALLENGES } from '#core/challenge/catalogue.ts';
import { toChallengeView } from '#core/challenge/challenge.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { describeFailure } from '#core/lab/cluster/describe-failure.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { type CallName, labContract } from '#core/lab-api/contract.ts';
import { createErrorReport } from '#core/lab-api/diagnostics.ts';
import { DEFAULT_APPLICATION } from '#core/lab-api/verify-contract.ts';
import { type Exchange, PASS } from '#core/protocol/interceptor.ts';
import { createProducerSettings, startLabWithClient } from '../../../../../support/lab/running-lab.ts';
import { SandboxLab } from '../../../../../support/lab/sandbox-lab.ts';
import {
  createTestDirectory,
  listRecursively,
  removeRecursively,
} from '../../../../../support/system/files.ts';

const SECRET = 'correct-horse-battery';
/** Written independently of the client's own allow-list. */
const READ_API = /^(ApiVersions|Sasl.*|Metadata|Fetch|OffsetFetch|List.*|.*Describe.*)$/;
const CHALLENGE = requireNonNull(CHALLENGES[0], 'challenge');
const SELECTION = { transactionalIds: [], fromMs: null, toMs: null, path: null };

/** Returns an input with the fields of all queries. The server ignores those that a call does not declare. */
function createInput(name: string, topic: string): unknown {
  if (name === 'verify.preview') return { ...DEFAULT_APPLICATION, command: 'node billing.js' };
  const fill = (fields: string, value: unknown) =>
    Object.fromEntries(fields.split(' ').map((field) => [field, value]));
  return {
    ...createProducerSettings({ topic, transactionalId: `${topic}-1`, profile: '4.x' }),
    ...SELECTION,
    ...fill(
      'partition fromOffset baseOffset offset segment position timestampMs startOffset sinceSeq from',
      0,
    ),
    ...fill('runId frame recordsMax bytesMax partitions count', 1),
    ...fill('partitionsAfter untilFrame error', null),
    ...fill('clientIds apis keys moves asked', []),
    ...fill('onlyErrors includeIdle verifiesFiles', true),
    ...fill('text file download archiveId groupId clientId searchId process', topic),
    ...fill('a b', {}),
    id: /^(opened|producers)\./.test(name) ? 'o1' : 1,
    source: name === 'snapshots.planCopy' ? 'o1' : undefined,
    figure: { diagram: 'lanes', panels: [{ clientIds: [], topics: [topic] }] },
    step: name.startsWith('demo.') ? 0 : '',
    topics: [topic],
    challenge: CHALLENGE.id,
    program: toChallengeView(CHALLENGE).program,
    question: { topic, settings: [] },
    language: 'en',
    direction: 'up',
    side: 'request',
    target: { kind: 'record', topic, partition: 0, offset: 0 },
  };
}

/** Makes every query of the contract, and returns the results and failures. */
async function queryAll(client: LabClient, topic: string): Promise<unknown[]> {
  const results = [];
  for (const [name, { kind, input }] of Object.entries(labContract)) {
    if (kind !== 'query') continue;
    const value = input.type === 'null' ? null : createInput(name, topic);
    const result = await client.call(name as CallName, value as never).catch((error: unknown) => {
      const failure = describeFailure(error);
      expect.soft(['BAD_INPUT', 'INTERNAL_ERROR'], `${name}: ${failure.message}`).not.toContain(failure.code);
      return failure;
    });
    results.push(result);
  }
  return results;
}

/** Connects with SASL to a broker that accepts any password and records the requests. */
async function connect(server: SandboxLab) {
  const requests: Exchange[] = [];
  const response = { errorCode: 0, errorMessage: null, mechanisms: ['PLAIN'], authBytes: Buffer.alloc(0) };
  requireCapability(server.lab.cluster, 'faults').onRequest(undefined, (exchange) => {
    requests.push(exchange);
    return exchange.api.name.startsWith('Sasl') ? { kind: 'respond', response } : PASS;
  });
  const { running, client } = await startLabWithClient();
  onTestFinished(running.stop);
  const properties = {
    'bootstrap.servers': server.lab.cluster.bootstrap,
    'security.protocol': 'SASL_PLAINTEXT',
    'sasl.mechanism': 'PLAIN',
    'sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required username="alice" password="${SECRET}";`,
  };
  await client.call('remote.connect', { properties });
  return { local: running.lab, client, requests };
}

test.for(['empty', 'used'])(
  'no query sends a mutating request to a read-only cluster (%s)',
  async (state) => {
    const server = await SandboxLab.start();
    if (state === 'used') await (await server.openTransaction('sandbox', 'theirs', 'theirs-1')).kill();
    const topics = server.lab.cluster.metadata.topics();
    const { client, requests } = await connect(server);

    for (const topic of ['theirs', 'missing']) await queryAll(client, topic);
    await client.call('remote.disconnect', null);

    const mutating = requests.filter(({ api, request }) => {
      // Looking up a coordinator creates its topic if that is missing.
      if (api.name === 'FindCoordinator') return state === 'empty';
      const named = request['topics'] as unknown[] | null;
      return (
        !READ_API.test(api.name) || (request['allowAutoTopicCreation'] === true && Boolean(named?.length))
      );
    });
    expect(mutating.map(({ api }) => api.name)).toEqual([]);
    expect(requests.some(({ api }) => api.name === 'Fetch')).toBe(state === 'used');
    expect(server.lab.cluster.metadata.topics()).toEqual(topics);
  },
);

test('the password reaches the broker, but no response, event, diagnostics, command line or file', async () => {
  const { local, client, requests } = await connect(await SandboxLab.start());
  const remote = local.remote.selected;
  await client.call('remote.setWritable', { isWritable: true });
  await client.call('demo.act', { kind: 'start', producer: 'A' });
  await vi.waitUntil(async () => (await remote.demo.describe()).situation === 'open', 60_000);
  const { topic, osPid } = (await remote.demo.describe()).values;
  const archive = path.join(createTestDirectory(), 'remote.fence');
  onTestFinished(() => removeRecursively(path.dirname(archive)));
  await client.call('snapshots.export', { ...SELECTION, topics: [topic], path: archive, scenario: null });
  const { directory } = await client.call('snapshots.open', { path: archive, upload: null });

  const error = createErrorReport(new Error(`Cannot connect with password="${SECRET}"`));
  const diagnostics = await client.call('app.diagnostics', { error });
  expect(diagnostics).toContain('Cannot connect');
  const visible = [diagnostics, await queryAll(client, topic), local.listEvents(), remote.listEvents()];
  const files = [local.directory, path.dirname(directory)]
    .flatMap((root) => listRecursively(root).map((name) => path.join(root, name)))
    .filter((file) => fs.statSync(file).isFile())
    .concat(process.platform === 'linux' ? [`/proc/${osPid}/cmdline`, `/proc/${osPid}/environ`] : []);

  const senders = requests.filter(({ requestFrame }) => requestFrame.includes(SECRET));
  expect(senders.map(({ clientId }) => clientId)).toContain('order-service-A');
  expect(JSON.stringify(visible)).not.toContain(SECRET);
  expect(files.filter((file) => fs.readFileSync(file).includes(SECRET))).toEqual([]);
});
