import { type Clock, sleep } from '#core/base/clock.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { ConsumerSettings } from '#core/lab-api/views/client-views.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { createPipelineConsumerConfig, type Pipeline } from '../producers/pipeline.ts';
import type { ProducerCommand, ProducerReport } from '../producers/producer-messages.ts';
import { PollReporter } from './poll-reporter.ts';

/** The `heartbeat.interval.ms` of the sandbox's consumers. */
export const HEARTBEAT_INTERVAL_MS = 2_000;
/** The timeout of `poll()`, and so the longest delay before the user's commit or abort starts. */
const POLL_MS = 200;
const POLL_RECORDS_MAX = 500;
const RETRY_MS = 1_000;
const SESSION_TIMEOUT_MS = { sandbox: 10_000, javaDefault: 45_000 };

interface GroupMemberOptions {
  readonly clock: Clock;
  readonly settings: ConsumerSettings;
  readonly consumer: KafkaConsumer;
  /** Present in a processor. */
  readonly pipeline: Pipeline | undefined;
  readonly report: (report: ProducerReport) => void;
  /** Runs an action and prints its error. Returns whether it succeeded. */
  readonly attempt: (action: () => Promise<void>) => Promise<boolean>;
}

/** Returns the `session.timeout.ms` of a process's consumer. */
export function getSessionTimeoutMs({ scriptedConfig }: ProducerSettings): number {
  if (scriptedConfig === undefined) return SESSION_TIMEOUT_MS.sandbox;
  return Number(scriptedConfig['session.timeout.ms'] ?? SESSION_TIMEOUT_MS.javaDefault);
}

/** Returns the consumer configuration of a sandbox consumer or processor. */
export function createMemberConfig(
  { groupId, isolation }: ConsumerSettings,
  connection: { readonly bootstrap: string; readonly clientId: string },
): { readonly [key: string]: string } {
  return {
    ...createPipelineConsumerConfig({ groupId, count: POLL_RECORDS_MAX }, connection),
    'isolation.level': isolation,
    // A restarted static member gets its partitions back without waiting for its old session to expire (KIP-345).
    // The ID allows fewer characters than client.id, whose final process label keeps it unique.
    'group.instance.id': connection.clientId.replace(/^.*[^\w.-]/s, 'member'),
    'session.timeout.ms': String(SESSION_TIMEOUT_MS.sandbox),
    'heartbeat.interval.ms': String(HEARTBEAT_INTERVAL_MS),
    // A processor does not poll while its message waits for the user.
    'max.poll.interval.ms': '3600000',
    // New partitions and recreated topics are only discovered by a metadata refresh.
    'metadata.max.age.ms': '5000',
    'allow.auto.create.topics': 'false',
  };
}

/**
 * The poll loop inside a consumer or processor process. `ProducerWorker` starts it with `run`, passes it
 * commands through `accept`, and closes it after a fatal producer error.
 *
 * The member counts as joined from the time its partitions are assigned until they are revoked. Records that
 * a poll returns are uncommitted until the next commit or rollback. If the commit mode is `auto`, the loop
 * commits after each poll; otherwise the user requests each commit. `accept` only stores a request, which the
 * loop applies between polls. While one commit or abort is pending, further commits and aborts are ignored.
 *
 * The loop rolls back when the user aborts, after an error, before a rebalance, and after the input topic was
 * deleted. A rollback seeks to the first uncommitted offset of each partition and aborts a processor's open
 * transaction, so the records are read again instead of being skipped. The exception is a transaction whose
 * commit timed out. That commit may have succeeded, so it is retried instead of aborted.
 */
export class GroupMember {
  readonly #options: GroupMemberOptions;
  readonly #reporter: PollReporter;
  /** The first offset received since the last commit, by partition. */
  readonly #uncommitted = new Map<number, number>();
  #commitMode: ConsumerSettings['commitMode'];
  #requested: 'commit' | 'abort' | undefined;
  #committedKey = '[]';
  #hasJoined = false;
  #mustRewind = false;
  #isClosed = false;
  #isBusy = false;

  constructor(options: GroupMemberOptions) {
    this.#options = options;
    this.#reporter = new PollReporter(options.consumer, options.report);
    this.#commitMode = options.settings.commitMode;
  }

  /** Joins the group and polls until `close` is called. Never rejects. */
  async run(): Promise<void> {
    const { clock, consumer, settings, attempt } = this.#options;
    consumer.subscribe([settings.topic], {
      onPartitionsAssigned: (partitions) => {
        this.#hasJoined = true;
        this.#print(`assigned: ${partitions.map(partitionName).join(', ') || 'no partitions'}`);
      },
      onPartitionsRevoked: () => {
        this.#hasJoined = false;
        return this.#rollBack();
      },
    });
    while (!this.#isClosed) {
      if (await attempt(() => this.#poll())) continue;
      this.#requested = 'abort';
      await sleep(clock, RETRY_MS);
    }
  }

  /** Records a command for the loop to apply between polls. Returns false if it is not a command for the loop. */
  accept(command: ProducerCommand): boolean {
    if (command.kind === 'setCommitMode') this.#commitMode = command.commitMode;
    else if (command.kind === 'commit' || command.kind === 'abort') this.#requested ??= command.kind;
    else if (command.kind === 'rewind') this.#mustRewind = true;
    else return false;
    // The current poll can delay a commit, which must not be offered again in that time.
    if (this.#requested !== undefined) this.#report([]);
    return true;
  }

  /** Ends the loop. The group removes the member when its session times out. */
  async close(): Promise<void> {
    this.#isClosed = true;
    // Ignore errors from closing: the revocation callback fails to abort the transaction if the producer has a fatal error.
    await this.#options.consumer.close(0).catch(() => undefined);
  }

  async #poll(): Promise<void> {
    const { consumer, pipeline } = this.#options;
    if (this.#mustRewind) await this.#rewind();
    else if (this.#requested === 'abort') await this.#rollBack();
    else if (this.#requested === 'commit') await this.#commit();
    this.#requested = undefined;
    const records = await consumer.poll(POLL_MS).catch((error: Error) => {
      // An error of the revocation callback, such as ProducerFencedException, arrives wrapped in a KafkaException.
      throw error.cause ?? error;
    });
    if (this.#mustRewind) return;
    this.#report(records);
    for (const { partition, offset } of records) {
      if (!this.#uncommitted.has(partition)) this.#uncommitted.set(partition, offset);
    }
    if (records.length > 0) {
      this.#print(`polled ${pluralize(records.length, 'record')}`);
      await pipeline?.process(records);
    }
    if (this.#commitMode === 'auto') await this.#commit();
    this.#report([]);
  }

  /**
   * Returns true if there is progress to commit. A consumer also commits a position that advanced only over markers; a
   * processor does not begin a transaction for that.
   */
  #canCommit(): boolean {
    const { consumer, pipeline } = this.#options;
    if (this.#uncommitted.size > 0) return true;
    const offsets = consumer.consumedOffsets();
    return pipeline === undefined && offsets.length > 0 && JSON.stringify(offsets) !== this.#committedKey;
  }

  async #commit(): Promise<void> {
    if (!this.#canCommit()) return;
    const { consumer, pipeline } = this.#options;
    const offsets = consumer.consumedOffsets();
    await (pipeline?.commit() ?? consumer.commitSync(offsets));
    this.#uncommitted.clear();
    this.#committedKey = JSON.stringify(offsets);
    this.#print(`committed ${offsets.map((entry) => `${partitionName(entry)} @${entry.offset}`).join(', ')}`);
  }

  async #rollBack(): Promise<void> {
    const { consumer, pipeline } = this.#options;
    if (pipeline?.mustRetryCommit) await this.#commit();
    for (const assigned of consumer.assignment()) {
      const offset = this.#uncommitted.get(assigned.partition);
      if (offset !== undefined) consumer.seek(assigned, offset);
    }
    this.#uncommitted.clear();
    this.#committedKey = '[]';
    await pipeline?.abort();
  }

  /**
   * Seeks to offset 0 after the input topic was deleted. A consumer tracks positions by topic name, so it would otherwise skip
   * the first records of a recreated topic.
   */
  async #rewind(): Promise<void> {
    const { consumer } = this.#options;
    await this.#rollBack();
    this.#mustRewind = false;
    for (const assigned of consumer.assignment()) consumer.seek(assigned, 0);
    // Treat offset 0 as committed, because a real commit would be retried for as long as the topic is missing.
    this.#committedKey = JSON.stringify(consumer.consumedOffsets());
    this.#print('input topic deleted: seek to offset 0');
  }

  #report(records: readonly ConsumerRecord[]): void {
    const canCommit = this.#commitMode === 'manual' && this.#requested === undefined && this.#canCommit();
    const isBusy = records.length > 0 || this.#requested !== undefined;
    if (isBusy !== this.#isBusy) this.#options.report({ kind: 'memberBusy', isBusy });
    this.#isBusy = isBusy;
    this.#reporter.report(records, { hasJoined: this.#hasJoined, canCommit });
  }

  #print(text: string): void {
    this.#options.report({ kind: 'output', text });
  }
}
