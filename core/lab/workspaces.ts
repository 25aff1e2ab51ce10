import * as v from 'valibot';
import { type Clock, sleep } from '#core/base/clock.ts';
import type { Broker } from '#core/broker/broker.ts';
import { INITIAL_LEADER_EPOCH } from '#core/broker/topics/catalog-recovery.ts';
import type { Topic, TopicInit } from '#core/broker/topics/topic-catalog.ts';
import { namesCollide } from '#core/broker/topics/topic-names.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { OwnershipView, Workspace } from '#core/lab-api/workspace.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import { findFreeName } from './free-name.ts';
import { SEED_CLIENT_ID } from './lab-clients.ts';
import type { ProcessManager } from './producers/process-manager.ts';
import type { StateStore } from './state-store.ts';

const TEMPORARY_WORKSPACES = ['demo', 'scenario', 'experiment'] as const;
const STATE_KEY = 'workspaces';
const MARKER_POLL_MS = 5;
const MARKER_POLLS_MAX = 1_000;

const CLAIM = v.object({
  workspace: v.picklist(TEMPORARY_WORKSPACES),
  kind: v.picklist(['topicId', 'transactionalId', 'groupId']),
  id: v.string(),
  /** Set on a topic once another client has sent records to it. */
  hasExternalWrites: v.exactOptional(v.boolean()),
});

type Claim = v.InferOutput<typeof CLAIM>;
type TemporaryWorkspace = Claim['workspace'];
type ProducerResources = Pick<ProducerSettings, 'topic' | 'transactionalId'>;

interface WorkspacesOptions {
  readonly clock: Clock;
  readonly broker: Broker;
  readonly processes: ProcessManager;
  readonly state: StateStore;
}

/**
 * Tracks which workspace owns each topic, transactional ID and group, and deletes the data of temporary workspaces.
 *
 * Only the claims of temporary workspaces are stored. Everything else belongs to the sandbox, so a lost claim can leave data behind
 * but never delete the user's. Topics are claimed by topic ID: a topic recreated under the same name does not inherit the claim.
 * A topic that another client has written to is never deleted; it moves to the sandbox when its workspace is cleared.
 */
export class Workspaces {
  readonly #options: WorkspacesOptions;
  readonly #clientIds = new Set([SEED_CLIENT_ID]);
  #claims: readonly Claim[];

  constructor(options: WorkspacesOptions) {
    this.#options = options;
    this.#claims = options.state.read(STATE_KEY, v.array(CLAIM)) ?? [];
    options.broker.interceptor.observeArrival((exchange) => this.#recordExternalUse(exchange));
  }

  /** Creates an empty topic and returns its name, which has a numeric suffix if the requested name is taken. */
  createTopic(workspace: TemporaryWorkspace, init: TopicInit): string {
    const { topics } = this.#options.broker;
    const existing = [...topics.all()].map((topic) => topic.name.toLowerCase());
    const name = findFreeName(
      init.name,
      (candidate) =>
        topics.whenRemoved(candidate) !== undefined ||
        existing.some((other) => namesCollide(other, candidate.toLowerCase())),
    );
    this.#claim({ workspace, kind: 'topicId', id: topics.create({ ...init, name }).id });
    return name;
  }

  /** Reserves and returns an unused transactional ID: `wanted`, with a numeric suffix if that is taken. */
  reserveTransactionalId(workspace: TemporaryWorkspace, wanted: string): string {
    const id = findFreeName(wanted, (candidate) => this.findTransactionalIdOwner(candidate) !== undefined);
    this.#claim({ workspace, kind: 'transactionalId', id });
    return id;
  }

  /** Reserves and returns an unused group ID: `wanted`, with a numeric suffix if that is taken. */
  reserveGroupId(workspace: TemporaryWorkspace, wanted: string): string {
    const id = findFreeName(
      wanted,
      (candidate) => this.#hasGroup(candidate) || this.#findClaim('groupId', candidate) !== undefined,
    );
    this.#claim({ workspace, kind: 'groupId', id });
    return id;
  }

  /** Marks a client inside the lab's process as one whose records may be deleted, and returns its ID. */
  registerClient(clientId: string): string {
    this.#clientIds.add(clientId);
    return clientId;
  }

  /** Returns the workspace that owns a topic; `sandbox` if the topic does not exist. */
  findOwner(topic: string): Workspace {
    return this.#findClaim('topicId', this.#options.broker.topics.get(topic)?.id)?.workspace ?? 'sandbox';
  }

  /** Returns the workspace that owns a transactional ID, or undefined if the ID is unused. */
  findTransactionalIdOwner(id: string): Workspace | undefined {
    const claim = this.#findClaim('transactionalId', id);
    if (claim !== undefined) return claim.workspace;
    const isUsed =
      this.#hasTransactionalId(id) ||
      this.#options.processes
        .all()
        .some(({ workspace, settings }) => workspace === 'sandbox' && settings.transactionalId === id);
    return isUsed ? 'sandbox' : undefined;
  }

  /** Returns the owner of every topic and transactional ID. */
  describe(): OwnershipView {
    const { topics, transactions } = this.#options.broker;
    return {
      topics: [...topics.all()]
        .filter(({ isInternal }) => !isInternal)
        .map(({ name }) => ({ name, workspace: this.findOwner(name) })),
      transactionalIds: transactions.transactions().map(({ transactionalId: name }) => ({
        name,
        workspace: this.findTransactionalIdOwner(name) ?? 'sandbox',
      })),
    };
  }

  /** @throws {LabError} OTHER_WORKSPACE if the topic or transactional ID is claimed by a different workspace. */
  checkAccess(workspace: Workspace, { topic, transactionalId }: ProducerResources): void {
    const isForeign = (owner: Workspace = 'sandbox'): boolean => owner !== 'sandbox' && owner !== workspace;
    if (isForeign(this.findOwner(topic))) {
      throw labError('OTHER_WORKSPACE', labMessage('lab.reservedTopic', { topic }), 'hint.differentName');
    }
    if (transactionalId !== null && isForeign(this.findTransactionalIdOwner(transactionalId))) {
      throw labError(
        'OTHER_WORKSPACE',
        labMessage('lab.reservedTransactionalId', { transactionalId }),
        'hint.differentName',
      );
    }
  }

  /** Checks a producer with `checkAccess` and claims its transactional ID if that is unused. */
  admit(workspace: Workspace, resources: ProducerResources): void {
    this.checkAccess(workspace, resources);
    const id = resources.transactionalId;
    if (workspace !== 'sandbox' && id !== null && this.findTransactionalIdOwner(id) === undefined) {
      this.#claim({ workspace, kind: 'transactionalId', id });
    }
  }

  /**
   * Removes a workspace's processes, aborts its open transactions, and deletes its topics, transactional IDs and groups.
   * A resource that cannot be deleted yet, such as a group with members, stays claimed until the next call.
   */
  async clear(workspace: TemporaryWorkspace): Promise<void> {
    const { broker, processes } = this.#options;
    await processes.clear(workspace);
    this.#release(
      this.#claims.filter((claim) => claim.workspace === workspace && this.#hasExternalRecords(claim)),
    );
    const claims = this.#claims.filter((claim) => claim.workspace === workspace);
    if (claims.length === 0) return;
    const listIds = (kind: Claim['kind']): string[] =>
      claims.filter((claim) => claim.kind === kind).map(({ id }) => id);
    await this.#deleteTopics(listIds('topicId').flatMap((id) => broker.topics.byId(id) ?? []));
    await Promise.all(listIds('transactionalId').map((id) => this.#deleteTransactionalId(id)));
    for (const id of listIds('groupId')) broker.groups.delete(id);
    this.#release(claims.filter((claim) => !this.#exists(claim)));
  }

  /** Clears every workspace except the sandbox. */
  async clearTemporary(): Promise<void> {
    for (const workspace of TEMPORARY_WORKSPACES) await this.clear(workspace);
  }

  /**
   * Clears every workspace, including the sandbox. Deleting the internal topics unloads both coordinators, which removes all
   * transactional IDs and groups, even those in use by external clients. The broker recreates these topics on demand.
   */
  async clearAll(): Promise<void> {
    const { broker, processes } = this.#options;
    await Promise.all(
      [...TEMPORARY_WORKSPACES, 'sandbox' as const].map((workspace) => processes.clear(workspace)),
    );
    const claims = this.#claims;
    await this.#deleteTopics([...broker.topics.all()]);
    this.#release(claims);
  }

  /** Runs before a request is handled, so that no crash can leave an acknowledged record in a topic that is due for deletion. */
  #recordExternalUse({ api, clientId, request }: Exchange): void {
    if ((api !== Produce && api !== InitProducerId) || this.isTemporaryClient(clientId)) return;
    if (api === InitProducerId) {
      this.#release(
        this.#claims.filter(
          ({ kind, id }) => kind === 'transactionalId' && id === request['transactionalId'],
        ),
      );
      return;
    }
    for (const { name, topicId } of (request as RequestData<typeof Produce>).topicData) {
      const written = this.#findClaim('topicId', this.#options.broker.topics.get(name)?.id ?? topicId);
      if (written === undefined || written.hasExternalWrites) continue;
      this.#store(
        this.#claims.map((claim) => (claim === written ? { ...claim, hasExternalWrites: true } : claim)),
      );
    }
  }

  /** Returns whether a client belongs to the demo, a scenario or an experiment, or is a lab process that was removed. */
  isTemporaryClient(clientId: string | null): boolean {
    const { processes } = this.#options;
    if (processes.findProcessId(clientId) === null) return clientId !== null && this.#clientIds.has(clientId);
    return !processes
      .all()
      .some((process) => process.clientId === clientId && process.workspace === 'sandbox');
  }

  /**
   * Also detects records written without the lab, as under `fencepost broker`. Every broker start bumps the leader epochs, and a
   * workspace writes only until the next start, so its own records all have the initial epoch.
   */
  #hasExternalRecords({ kind, id, hasExternalWrites }: Claim): boolean {
    if (kind !== 'topicId') return false;
    if (hasExternalWrites) return true;
    const logs = [...this.#options.broker.logs.partitions()].filter(({ topicId }) => topicId === id);
    const topicEpoch = Math.max(...logs.map(({ leaderEpoch }) => leaderEpoch));
    return logs.some((log) => {
      // A partition with a lower epoch than the others was added after a later start.
      const ownEndOffset =
        log.leaderEpoch < topicEpoch ? 0 : log.endOffsetForEpoch(INITIAL_LEADER_EPOCH).endOffset;
      const fromOffset = Math.max(ownEndOffset, log.logStartOffset);
      if (fromOffset >= log.logEndOffset) return false;
      for (const batch of log.batchesFrom(fromOffset)) if (!batch.isControl) return true;
      return false;
    });
  }

  async #deleteTopics(deleted: readonly Topic[]): Promise<void> {
    const { topics } = this.#options.broker;
    topics.deleteAll(deleted);
    await Promise.all(deleted.map(({ name }) => topics.whenRemoved(name)));
  }

  async #deleteTransactionalId(id: string): Promise<void> {
    const { broker, clock } = this.#options;
    // The coordinator writes markers asynchronously, and an ID cannot expire before they are written.
    for (let poll = 0; poll < MARKER_POLLS_MAX; poll++) {
      broker.transactions.abortNow(id, 'admin');
      if (broker.transactions.expireNow(id) !== 'CONCURRENT_TRANSACTIONS') return;
      await sleep(clock, MARKER_POLL_MS);
    }
  }

  #exists({ kind, id }: Claim): boolean {
    if (kind === 'topicId') return this.#options.broker.topics.byId(id) !== undefined;
    return kind === 'groupId' ? this.#hasGroup(id) : this.#hasTransactionalId(id);
  }

  #hasGroup(id: string): boolean {
    return this.#options.broker.groups.list().groups.some(({ groupId }) => groupId === id);
  }

  #hasTransactionalId(id: string): boolean {
    return this.#options.broker.transactions.describe(id).transaction !== undefined;
  }

  #findClaim(kind: Claim['kind'], id: string | undefined): Claim | undefined {
    return this.#claims.find((claim) => claim.kind === kind && claim.id === id);
  }

  #claim(claim: Claim): void {
    this.#store([...this.#claims, claim]);
  }

  #release(released: readonly Claim[]): void {
    if (released.length > 0) this.#store(this.#claims.filter((claim) => !released.includes(claim)));
  }

  #store(claims: readonly Claim[]): void {
    this.#options.state.write(STATE_KEY, claims);
    this.#claims = claims;
  }
}
