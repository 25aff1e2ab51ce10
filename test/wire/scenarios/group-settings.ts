/**
 * Covers per-group configuration: validation, DescribeConfigs output, the effect on heartbeats, and persistence across
 * a restart.
 */
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import { AlterConfigs } from '#core/protocol/messages/33-alter-configs.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import { ListConfigResources } from '#core/protocol/messages/74-list-config-resources.ts';
import type { TestClient } from '../../support/broker/broker-harness.ts';
import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import { createTopicAndWait, waitForGroupCoordinator } from '../../support/protocol/broker-under-test.ts';
import type { WireScenario } from './scenario.ts';

const GROUP = 32;
const SET = 0;
const DELETE = 1;
const APPEND = 2;

const NUMERIC_KEYS = [
  'consumer.session.timeout.ms',
  'consumer.heartbeat.interval.ms',
  'consumer.assignment.interval.ms',
  'share.session.timeout.ms',
  'share.heartbeat.interval.ms',
  'share.record.lock.duration.ms',
  'share.delivery.count.limit',
  'share.partition.max.record.locks',
  'share.assignment.interval.ms',
  'streams.session.timeout.ms',
  'streams.heartbeat.interval.ms',
  'streams.num.standby.replicas',
  'streams.initial.rebalance.delay.ms',
  'streams.assignment.interval.ms',
];
const VALUES = [
  '-1',
  '0',
  '1',
  '2',
  '3',
  '10',
  '11',
  '99',
  '100',
  '999',
  '1000',
  '4000',
  '4001',
  '4999',
  '5000',
]
  .concat([
    '14999',
    '15000',
    '15001',
    '44999',
    '45000',
    '50000',
    '60000',
    '60001',
    '2147483647',
    '2147483648',
  ])
  .concat(['', ' 50000 ', 'abc']);
const STRING_SETTINGS: readonly (readonly [key: string, values: readonly string[]])[] = [
  [
    'share.auto.offset.reset',
    [
      'earliest',
      'latest',
      'EARLIEST',
      'none',
      '',
      'by_duration:PT1H',
      'by_duration:P1DT2H3M4.5S',
      'by_duration:PT-1S',
    ].concat(
      [
        'by_duration:-PT1H',
        'by_duration:-PT-1H',
        'by_duration:PT0S',
        'by_duration:',
        'by_duration:P',
        'by_duration:PT',
      ],
      ['by_duration:1H', 'by_duration:p1d', 'by_duration:P1W'],
    ),
  ],
  ['share.isolation.level', ['read_committed', 'READ_COMMITTED', '']],
  ['share.renew.acknowledge.enable', ['true', 'FALSE', 'yes', '']],
  ['no.such', ['1']],
];

type Config = readonly [name: string, operation: number, value: string | null];

class GroupConfigDriver {
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #client: TestClient;

  constructor(subject: BrokerUnderTest, transcript: Transcript, client: TestClient) {
    this.#subject = subject;
    this.#transcript = transcript;
    this.#client = client;
  }

  async change(group: string, changes: readonly Config[], shouldApply = false): Promise<void> {
    const configs = changes.map(([name, configOperation, value]) => ({ name, configOperation, value }));
    const resources = [{ resourceType: GROUP, resourceName: this.#toGroupId(group), configs }];
    const { responses } = await this.#subject.settle(
      this.#client.request(IncrementalAlterConfigs, 1, { resources, validateOnly: !shouldApply }),
    );
    const [response] = responses;
    this.#transcript.note(`change ${group} ${JSON.stringify(changes)}`, [
      response?.errorCode,
      response?.errorMessage,
    ]);
  }

  async replace(group: string, configs: readonly { readonly name: string; readonly value: string | null }[]) {
    const resources = [{ resourceType: GROUP, resourceName: this.#toGroupId(group), configs }];
    const { responses } = await this.#subject.settle(
      this.#client.request(AlterConfigs, 2, { resources, validateOnly: false }),
    );
    const [response] = responses;
    this.#transcript.note(`replace ${group} ${JSON.stringify(configs)}`, [
      response?.errorCode,
      response?.errorMessage,
    ]);
  }

  async describe(group: string, configurationKeys: readonly string[] | null = null): Promise<void> {
    const resources = [{ resourceType: GROUP, resourceName: this.#toGroupId(group), configurationKeys }];
    const { results } = await this.#subject.settle(
      this.#client.request(DescribeConfigs, 4, { resources, includeSynonyms: true }),
    );
    const [response] = results;
    const configs = [...(response?.configs ?? [])]
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ documentation: _, ...config }) => config);
    this.#transcript.note(`describe ${group}`, [response?.errorCode, response?.errorMessage, configs]);
  }

  async list(): Promise<void> {
    const { errorCode, configResources } = await this.#subject.settle(
      this.#client.request(ListConfigResources, 1, { resourceTypes: [GROUP] }),
    );
    const names = configResources.map(({ resourceName }) => resourceName);
    const own = ['alpha', 'beta'].filter((group) => names.includes(this.#toGroupId(group)));
    this.#transcript.note('list', [errorCode, own]);
  }

  /** Joins a group and records the heartbeat interval in the response. */
  async heartbeat(group: string, topic: string): Promise<void> {
    const groupId = this.#toGroupId(group);
    await waitForGroupCoordinator(this.#subject, groupId);
    const { errorCode, heartbeatIntervalMs } = await this.#subject.settle(
      this.#client.request(ConsumerGroupHeartbeat, 1, {
        groupId,
        memberId: 'AAAAAAAAAAAAAAAAAAAAAg',
        memberEpoch: 0,
        instanceId: null,
        rackId: null,
        rebalanceTimeoutMs: 30_000,
        subscribedTopicNames: [topic],
        subscribedTopicRegex: null,
        serverAssignor: null,
        topicPartitions: [],
      }),
    );
    this.#transcript.note(`heartbeat ${group}`, [errorCode, heartbeatIntervalMs]);
  }

  #toGroupId(group: string): string {
    return group === '' ? '' : this.#subject.name(group);
  }
}

async function runValidationCases(driver: GroupConfigDriver): Promise<void> {
  for (const key of NUMERIC_KEYS)
    for (const value of VALUES) await driver.change('alpha', [[key, SET, value]]);
  for (const [key, values] of STRING_SETTINGS) {
    for (const value of values) await driver.change('alpha', [[key, SET, value]]);
  }
  const [session, heartbeat] = NUMERIC_KEYS as [string, string];
  await driver.change('alpha', [['no.such', DELETE, null]]);
  await driver.change('alpha', [['no.such', APPEND, '1']]);
  await driver.change('alpha', [[session, APPEND, '45000']]);
  await driver.change('alpha', [[session, SET, null]]);
  await driver.change('alpha', [
    ['no.such', SET, '1'],
    [session, SET, '-1'],
  ]);
  await driver.change('alpha', [
    [session, SET, '1'],
    ['share.session.timeout.ms', SET, '-1'],
  ]);
  await driver.change('alpha', [
    [session, SET, '1'],
    [heartbeat, SET, '1'],
  ]);
  await driver.change('', [[session, SET, '45000']]);
}

export const GROUP_SETTINGS: WireScenario = {
  title: 'a group may have settings of its own, within the limits of the broker',
  async run(subject, transcript) {
    const topic = subject.name('read');
    await createTopicAndWait(subject, topic);
    const driver = new GroupConfigDriver(subject, transcript, await subject.connect());
    await runValidationCases(driver);
    await driver.describe('');
    await driver.describe('alpha');
    await driver.heartbeat('alpha', topic);
    const [session, heartbeat] = NUMERIC_KEYS as [string, string];
    await driver.change(
      'alpha',
      [
        [session, SET, '50000'],
        [heartbeat, SET, '8000'],
      ],
      true,
    );
    await driver.change('beta', [['share.isolation.level', SET, 'read_committed']], true);
    await driver.heartbeat('alpha', topic);
    await driver.heartbeat('beta', topic);
    await driver.list();
    await driver.describe('alpha', [session, heartbeat, 'no.such']);
    await driver.replace('beta', [{ name: session, value: '45001' }]);
    await driver.replace('beta', [{ name: session, value: '1' }]);
    await driver.replace('beta', [{ name: 'no.such', value: '1' }]);
    await driver.replace('beta', [{ name: session, value: null }]);
    await driver.describe('beta');
    await subject.restart();
    const afterRestart = new GroupConfigDriver(subject, transcript, await subject.connect());
    await afterRestart.list();
    await afterRestart.heartbeat('alpha', topic);
    await afterRestart.change(
      'alpha',
      [
        [session, DELETE, null],
        [heartbeat, DELETE, null],
      ],
      true,
    );
    await afterRestart.replace('beta', []);
    await afterRestart.list();
    await afterRestart.heartbeat('alpha', topic);
    await afterRestart.describe('beta', [session, 'share.isolation.level']);
  },
};
