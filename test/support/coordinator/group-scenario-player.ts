import { SERVED_APIS } from '#core/broker/handlers/index.ts';
import { readEmbeddedAssignment } from '#core/coordinator/group/embedded-protocol.ts';
import { parseRecord } from '#core/inspect/dump/record-parser.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { ApiDefinition, EncodableRequest } from '#core/protocol/schema/api.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import type { TestClient } from '../broker/broker-harness.ts';
import { createTopic } from '../broker/broker-harness.ts';
import type { ReplayHarness } from '../broker/replay-harness.ts';
import type { Json } from './group-normalization.ts';
import { collectErrorMessages, project, sortUnorderedLists, toPlaceholder } from './group-normalization.ts';

/** A recorded step. The fields that are present determine its kind. */
export interface GroupStep {
  readonly topic?: string;
  readonly partitions?: number;
  /** Saves the topic ID under this name. */
  readonly id?: string;
  readonly sleep_ms?: number;
  readonly recv?: string;
  readonly quiet?: string;
  readonly ms?: number;
  readonly api?: string;
  readonly v?: number;
  readonly body?: Json;
  readonly conn?: string;
  /** If true, sends the request without waiting for the response. */
  readonly send?: boolean;
  readonly save?: { readonly [name: string]: string };
  /** Saves the entire response under this name. */
  readonly as?: string;
  readonly only?: readonly string[];
  readonly until?: { readonly path: string; readonly in: readonly Json[] };
}

/** A scenario with the responses and records that Kafka produced. */
export interface GroupScenario {
  readonly title: string;
  readonly steps: readonly GroupStep[];
  readonly answers: readonly {
    readonly step: number;
    readonly answer: Json;
    readonly messages?: { readonly [path: string]: string };
  }[];
  /** Records in `kafka-dump-log` format. */
  readonly records: readonly string[];
}

/** Suffix that made names in the recorded patterns unique to one run. */
// biome-ignore lint/suspicious/noTemplateCurlyInString: this is how it is written in the fixtures.
const RUN_SUFFIX = '-${run}';
const POLL_MS = 50;
const MAX_ATTEMPTS = 200;
const IGNORED_FIELDS = ['throttleTimeMs', 'errorMessage'];

/**
 * Replays a recorded group scenario through the broker's real handlers on simulated time. Responses are converted to
 * the format of the Kafka recordings, with placeholders for values that vary between runs (generated IDs, timestamps
 * and hashes).
 */
export class GroupScenarioPlayer {
  readonly #harness: ReplayHarness;
  readonly #clients = new Map<string, TestClient>();
  readonly #waiting = new Map<string, GroupStep>();
  readonly #saved = new Map<string, Json>();
  readonly #topicNames = new Map<string, string>();
  readonly #members: string[] = [];
  readonly #producers: string[] = [];

  constructor(harness: ReplayHarness) {
    this.#harness = harness;
  }

  /** Runs all steps and returns the actual responses and Kafka's recorded ones. */
  async play({ steps, answers }: GroupScenario): Promise<{ came: unknown[]; expected: unknown[] }> {
    const actual: unknown[] = [];
    const expected: unknown[] = [];
    await this.#findCoordinators();
    for (const [index, step] of steps.entries()) {
      const response = await this.#runStep(step);
      const recorded = answers.find((each) => each.step === index);
      if (response === undefined || recorded === undefined) continue;
      const messages = collectErrorMessages(response);
      const normalized = this.#normalize(this.#applyFilter(response, step), '');
      expected.push({
        step: index,
        answer: sortUnorderedLists(recorded.answer),
        messages: recorded.messages ?? {},
      });
      actual.push({
        step: index,
        answer: project(sortUnorderedLists(normalized), sortUnorderedLists(recorded.answer)),
        messages,
      });
    }
    return { came: actual, expected };
  }

  /** Sends the first FindCoordinator requests, which create the internal topics. */
  async #findCoordinators(): Promise<void> {
    const client = await this.#getClient('main');
    for (const keyType of [0, 1]) {
      await this.#harness.settle(client.request(FindCoordinator, 1, { key: 'g', keyType }));
    }
  }

  async #runStep(step: GroupStep): Promise<Json | undefined> {
    if (step.topic !== undefined) return this.#createTopic(step);
    if (step.sleep_ms !== undefined) {
      await this.#harness.advance(step.sleep_ms);
      return undefined;
    }
    if (step.quiet !== undefined) {
      await this.#harness.advance(step.ms ?? 400);
      return undefined;
    }
    if (step.recv !== undefined) return this.#receive(step.recv);
    return this.#request(step);
  }

  async #createTopic({ topic, partitions, id }: GroupStep): Promise<undefined> {
    const client = await this.#getClient('main');
    const name = topic ?? 't';
    const topicId = await this.#harness.settle(createTopic(client, name, { partitions: partitions ?? 1 }));
    this.#topicNames.set(topicId, name);
    if (id !== undefined) this.#saved.set(id, topicId);
    return undefined;
  }

  async #getClient(label: string): Promise<TestClient> {
    let client = this.#clients.get(label);
    if (client === undefined) {
      client = await this.#harness.connect();
      this.#clients.set(label, client);
    }
    return client;
  }

  async #request(step: GroupStep): Promise<Json | undefined> {
    const label = step.conn ?? 'main';
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const client = await this.#getClient(label);
      const body = this.#resolve(step.body ?? {}) as EncodableRequest<ApiDefinition>;
      client.send(findApi(step), step.v ?? 0, body, `wire-${label}`);
      this.#waiting.set(label, step);
      if (step.send === true) {
        await this.#harness.advance(POLL_MS);
        return undefined;
      }
      const response = await this.#receive(label);
      const found = step.until && lookUp(response, step.until.path);
      if (step.until === undefined || step.until.in.includes(found ?? null)) return response;
      await this.#harness.advance(POLL_MS);
    }
    throw new Error(`${step.api} did not come to that`);
  }

  async #receive(label: string): Promise<Json> {
    const client = await this.#getClient(label);
    const step = this.#waiting.get(label) as GroupStep;
    const response = (await this.#harness.settle(client.receive(findApi(step), step.v ?? 0))) as Json;
    for (const [name, path] of Object.entries(step.save ?? {})) this.#saved.set(name, lookUp(response, path));
    if (step.as !== undefined) this.#saved.set(step.as, response);
    return response;
  }

  /** Substitutes saved values for `${name}`, `${name.field}` and `${name+1}`, and encodes strings in bytes fields. */
  #resolve(value: Json, key = ''): unknown {
    if (Array.isArray(value)) return value.map((element) => this.#resolve(element as Json));
    if (typeof value === 'object' && value !== null)
      return this.#resolveObject(value as { [key: string]: Json });
    if (typeof value !== 'string') return value;
    const [, name, path, plus] = /^\$\{(\w+)((?:\.\w+)*)([+-]\d+)?\}$/.exec(value) ?? [];
    if (name === undefined || path === undefined)
      return encodeIfBytesField(key, value.replaceAll(RUN_SUFFIX, ''));
    const saved = lookUp(this.#saved.get(name) ?? null, path);
    return plus === undefined ? saved : Number(saved) + Number(plus);
  }

  /** Resolves an object. One whose only key is `subscription` or `assignment` is encoded with the consumer protocol. */
  #resolveObject(value: { readonly [key: string]: Json }): unknown {
    const [first, ...more] = Object.entries(value);
    const [name, only] = more.length === 0 && first !== undefined ? first : [];
    if (name === 'subscription') {
      return encodeStored(ConsumerProtocolSubscription, 0, { topics: only as string[] });
    }
    if (name === 'assignment') {
      const assigned = Object.entries(only as { [topic: string]: number[] });
      const assignedPartitions = assigned.map(([topic, partitions]) => ({ topic, partitions }));
      return encodeStored(ConsumerProtocolAssignment, 0, { assignedPartitions });
    }
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, this.#resolve(inner, key)]));
  }

  /** Applies the step's `only` filter. For example, `groups[groupId=g]` keeps only group `g`. */
  #applyFilter(response: Json, { only }: GroupStep): Json {
    const wanted = only?.flatMap((path) => /^(\w+)\[(\w+)=(\w+)/.exec(path) ?? []) ?? [];
    const [, list, key, value] = wanted;
    if (list === undefined || key === undefined) return response;
    const all = (response as { [list: string]: { [key: string]: Json }[] })[list] ?? [];
    return { ...(response as object), [list]: all.filter((each) => each[key] === value) } as Json;
  }

  #normalize(value: unknown, key: string): Json {
    if (Buffer.isBuffer(value)) return formatBytesField(value);
    if (Array.isArray(value)) return value.map((element) => this.#normalize(element, key));
    if (typeof value === 'object' && value !== null) {
      const entries = Object.entries(value).filter(
        ([name, inner]) => !IGNORED_FIELDS.includes(name) && !isSubscription(name, inner),
      );
      return Object.fromEntries(entries.map(([name, inner]) => [name, this.#normalize(inner, name)]));
    }
    if (key === 'producerId') return toPlaceholder('pid#', this.#producers, String(value));
    if (key === 'transactionStartTimeMs') return '<now>';
    if (typeof value !== 'string') return value as Json;
    if (key === 'topicId' && this.#topicNames.has(value)) return `id of ${this.#topicNames.get(value)}`;
    if (key === 'clientHost' && value !== '') return '<clientHost>';
    if ((key === 'memberId' || key === 'leader') && value !== '')
      return toPlaceholder('member#', this.#members, value);
    return value;
  }

  /** Returns all records of group `g` in `kafka-dump-log` format. */
  records(): string[] {
    const { groups, logs } = this.#harness.broker;
    const log = logs.get({ topic: CONSUMER_OFFSETS, partition: groups.partitionFor('g') });
    const lines: string[] = [];
    for (const batch of log?.batchesFrom(0) ?? []) {
      if (batch.isControl) continue;
      for (const { offsetDelta, key, value } of readRecords(batch)) {
        const parsed = parseRecord('offsets', { offset: BigInt(batch.baseOffset + offsetDelta), key, value });
        lines.push(`key: ${parsed.key} payload: ${parsed.payload}`);
      }
    }
    return lines.filter((line) => /"(group|groupId)":"g"/.test(line));
  }
}

function findApi({ api }: GroupStep): ApiDefinition {
  const served = SERVED_APIS.find((each) => each.api.name === api);
  if (served === undefined) throw new Error(`no API ${api}`);
  return served.api;
}

const BYTES_FIELDS = ['assignment', 'metadata'];

/** Returns whether a field holds member metadata, which the recordings omit. */
function isSubscription(name: string, value: unknown): boolean {
  return (name === 'metadata' || name === 'memberMetadata') && Buffer.isBuffer(value) && value.length > 0;
}

function encodeIfBytesField(key: string, text: string): string | Buffer {
  return BYTES_FIELDS.includes(key) ? Buffer.from(text) : text;
}

function formatBytesField(bytes: Buffer): string {
  const assignment = bytes[0] === 0 ? readEmbeddedAssignment(bytes) : undefined;
  if (assignment === undefined) return bytes.toString();
  const topics = assignment.assignedPartitions.map(
    ({ topic, partitions }) => `${topic}[${partitions.join(',')}]`,
  );
  return `v${bytes.readInt16BE(0)} ${topics.sort().join(' ')}`;
}

function lookUp(value: Json, path: string): Json {
  let found: unknown = value;
  for (const [, name] of path.matchAll(/(\w+)/g)) found = (found as { [key: string]: unknown })?.[name ?? ''];
  return found as Json;
}
