import * as v from 'valibot';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { findFreeName } from '#core/base/free-name.ts';
import type { Message } from '#core/base/message.ts';
import type { Task } from '#core/base/task.ts';
import type { History } from '#core/history/history.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { SHARED_NAME_PREFIX } from '#core/lab-api/name-prefix.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { OwnershipView, Workspace } from '#core/lab-api/workspace.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { Cluster, ClusterTopic, TopicSpec } from '../cluster/cluster.ts';
import type { StateStore } from '../storage/state-store.ts';
import { isLabConsumer } from './consumers/consumer-client-id.ts';
import { ADMIN_CLIENT_ID, SEED_CLIENT_ID } from './lab-clients.ts';
import type { ProcessManager } from './producers/process-manager.ts';

const WORKSPACES = ['demo', 'sandbox'] as const;
const STATE_KEY = 'workspaces';

const OWNERSHIP_CLAIM = v.object({
  workspace: v.picklist(WORKSPACES),
  kind: v.picklist(['topicId', 'topicName', 'transactionalId', 'groupId']),
  id: v.string(),
  /** Set on a topic once another client has sent records to it. */
  hasExternalWrites: v.exactOptional(v.boolean()),
  /** For each partition of a topic, the latest leader epoch in which the workspace may have written. */
  leaderEpochs: v.exactOptional(v.array(v.number())),
});

type OwnershipClaim = v.InferOutput<typeof OWNERSHIP_CLAIM>;
type ClaimingWorkspace = OwnershipClaim['workspace'];
type ProducerResources = Pick<ProducerSettings, 'topic' | 'transactionalId' | 'consumer' | 'acceptsWarnings'>;

interface WorkspacesOptions {
  readonly cluster: Cluster;
  readonly processes: ProcessManager;
  readonly history: History;
  readonly state: StateStore;
  /** Set on a cluster that the lab shares with other applications: the start of every name that the lab chooses. */
  readonly namePrefix?: string | undefined;
  /** Called before a demo topic on a shared cluster is deleted. If it returns true, the topic becomes foreign instead. */
  readonly keepsDemoTopic?: (topic: ClusterTopic, task: Task | undefined) => Promise<boolean>;
  /** Called when a claim has changed. */
  readonly onChange?: () => void;
}

/**
 * Tracks which workspace owns each topic, transactional ID and group, and deletes a workspace's data.
 *
 * A resource is either claimed by a workspace or unclaimed. On the built-in brokers, an unclaimed resource
 * belongs to the sandbox. On a shared cluster it is foreign, which means that it belongs to another
 * application. This class never deletes a foreign resource, and `admit` rejects a process that would change
 * one unless the user has accepted the warning. The demo claims its topics and transactional IDs. On the
 * built-in brokers, the sandbox claims only the transactional IDs that its processes initialise. On a shared
 * cluster, it claims its new topics and transactional IDs, and the groups that it uses.
 *
 * `clear` deletes only claimed resources and then releases their claims, so a lost claim can leave data
 * behind but cannot delete the user's data. If another client has written to a demo topic, `clear` releases
 * the claim and keeps the topic. An existing topic is claimed by its topic ID, so a new topic with the same
 * name does not inherit the claim. Each change of the claims is written to disk before it takes effect.
 *
 * `clearAll`, which Start afresh uses, does delete the user's data: on the built-in brokers it deletes every
 * topic, whether it is claimed or not. On a shared cluster, it only calls `clear` for each workspace.
 */
export class Workspaces {
  /** Whether other applications own the unclaimed resources. */
  readonly isShared: boolean;
  readonly namePrefix: string;
  readonly #stateKey: string;
  /** Topic names that are not reused, because other brokers and clients may still cache the deleted topic. */
  readonly #retiredNames = new Set<string>();
  readonly #options: WorkspacesOptions;
  readonly #clientIds = new Set([SEED_CLIENT_ID, ADMIN_CLIENT_ID]);
  /** The topic creations that await their response. */
  readonly #creations = new Set<Promise<ClusterTopic>>();
  #claims: readonly OwnershipClaim[];

  constructor(options: WorkspacesOptions) {
    this.#options = options;
    this.isShared = options.namePrefix !== undefined;
    this.namePrefix = options.namePrefix ?? '';
    const { metadata, control } = options.cluster;
    this.#stateKey = control?.brokers().length === 1 ? STATE_KEY : `${STATE_KEY}:${metadata.clusterId()}`;
    const stored = options.state.read(this.#stateKey, v.array(OWNERSHIP_CLAIM)) ?? [];
    // On a shared cluster, drop claims on user-named transactional IDs and groups: another application may use them by now.
    this.#claims = stored.filter(
      ({ kind, id }) => !this.isShared || kind === 'topicId' || id.startsWith(SHARED_NAME_PREFIX),
    );
    options.cluster.brokerEvents?.observeArrival((exchange) => {
      if (exchange.api !== Produce && exchange.api !== InitProducerId) return;
      if (!this.isTemporaryClient(exchange.clientId)) this.#recordExternalUse(exchange);
      else if (exchange.api === Produce) ignoreDiskError(() => this.#recordLeaderEpochs(exchange));
    });
  }

  /** Returns an unused topic name for the demo: `wanted`, with a numeric suffix if that is taken. */
  chooseDemoTopic(wanted: string): string {
    const { metadata } = this.#options.cluster;
    return findFreeName(
      this.namePrefix + wanted,
      (candidate) => metadata.isTopicNameTaken(candidate) || this.#retiredNames.has(candidate),
    );
  }

  /** Creates an empty topic for the demo and returns its name, which is that of `chooseDemoTopic`. */
  async createDemoTopic(topic: TopicSpec): Promise<string> {
    const name = this.chooseDemoTopic(topic.name);
    if (this.isShared) this.#retiredNames.add(name);
    await this.createClaimedTopic('demo', { ...topic, name });
    return name;
  }

  /** Creates a topic under exactly the given name, and claims it. */
  async createClaimedTopic(workspace: ClaimingWorkspace, topic: TopicSpec): Promise<void> {
    // The response may never arrive. No other application uses this random prefix, so the name identifies the topic.
    if (this.isShared && topic.name.startsWith(this.namePrefix) && this.isForeign('topicName', topic.name))
      this.#claim({ workspace, kind: 'topicName', id: topic.name });
    const creation = this.#options.cluster.admin.createTopic(topic);
    this.#creations.add(creation);
    this.#claimTopic(workspace, await creation.finally(() => this.#creations.delete(creation)));
  }

  /** Claims the topics that were created although their CreateTopics request failed, according to the last known metadata. */
  claimCreatedTopics(): void {
    for (const { workspace, kind, id } of this.#claims) {
      const topic = kind === 'topicName' ? this.#options.cluster.metadata.topic(id) : undefined;
      if (topic !== undefined) this.#claimTopic(workspace, topic);
    }
  }

  #claimTopic(workspace: ClaimingWorkspace, { id, name, partitionCount }: ClusterTopic): void {
    const replaced = [this.#findClaim('topicName', name), this.#findClaim('topicId', id)];
    // A new partition has leader epoch 0.
    const claim = { workspace, kind: 'topicId', id, leaderEpochs: Array(partitionCount).fill(0) } as const;
    this.#store([...this.#claims.filter((other) => !replaced.includes(other)), claim]);
  }

  /** Returns the non-internal topics, without the foreign ones that no lab process uses. */
  listTopics(): readonly ClusterTopic[] {
    const { cluster, processes } = this.#options;
    const used = processes.all().flatMap(({ settings }) => [settings.topic, settings.consumer?.topic]);
    return cluster.metadata
      .topics()
      .filter(
        ({ id, name, isInternal }) => !isInternal && (!this.isForeign('topicId', id) || used.includes(name)),
      );
  }

  /** Returns an unused transactional ID for the demo: `wanted`, with a numeric suffix if that is taken. */
  chooseDemoTransactionalId(wanted: string): string {
    return findFreeName(
      this.namePrefix + wanted,
      (candidate) => this.findTransactionalIdOwner(candidate) !== undefined,
    );
  }

  /** Reserves and returns the ID of `chooseDemoTransactionalId`. */
  reserveDemoTransactionalId(wanted: string): string {
    const id = this.chooseDemoTransactionalId(wanted);
    this.#claim({ workspace: 'demo', kind: 'transactionalId', id });
    return id;
  }

  /** Marks a client inside the lab's process, so that it is not listed as an external client, and returns its ID. */
  registerClient(clientId: string): string {
    this.#clientIds.add(clientId);
    return clientId;
  }

  /** Returns the workspace that owns a topic; `sandbox` if the topic does not exist. */
  findOwner(topic: string): Workspace {
    return (
      this.#findClaim('topicId', this.#options.cluster.metadata.topic(topic)?.id)?.workspace ?? 'sandbox'
    );
  }

  /** Returns the workspace that owns a transactional ID, or undefined if the ID is unused. */
  findTransactionalIdOwner(id: string): Workspace | undefined {
    const claim = this.#findClaim('transactionalId', id);
    if (claim !== undefined) return claim.workspace;
    const isUsed =
      this.#options.cluster.metadata.transaction(id) !== undefined ||
      this.#options.processes
        .all()
        .some(({ workspace, settings }) => workspace === 'sandbox' && settings.transactionalId === id);
    return isUsed ? 'sandbox' : undefined;
  }

  /** Returns the owner of every topic and transactional ID, without the foreign ones that no lab process uses. */
  describe(): OwnershipView {
    const { metadata } = this.#options.cluster;
    const used = this.#options.processes.all().map(({ settings }) => settings.transactionalId);
    return {
      topics: this.listTopics().map(({ name }) => ({ name, workspace: this.findOwner(name) })),
      transactionalIds: metadata
        .transactions()
        .filter(({ transactionalId: id }) => !this.isForeign('transactionalId', id) || used.includes(id))
        .map(({ transactionalId: name }) => ({
          name,
          workspace: this.findTransactionalIdOwner(name) ?? 'sandbox',
        })),
    };
  }

  /** @throws {LabError} OTHER_WORKSPACE if the topic or transactional ID is claimed by a different workspace. */
  checkAccess(workspace: Workspace, { topic, transactionalId }: ProducerResources): void {
    const isReserved = (owner: Workspace = 'sandbox'): boolean => owner !== 'sandbox' && owner !== workspace;
    if (isReserved(this.findOwner(topic))) {
      throw labError('OTHER_WORKSPACE', labMessage('lab.reservedTopic', { topic }), 'hint.differentName');
    }
    if (transactionalId !== null && isReserved(this.findTransactionalIdOwner(transactionalId))) {
      throw labError(
        'OTHER_WORKSPACE',
        labMessage('lab.reservedTransactionalId', { transactionalId }),
        'hint.differentName',
      );
    }
  }

  /** Describes each foreign resource that a process would change, according to the last known metadata. */
  listWarnings({ topic, transactionalId, consumer }: ProducerResources): readonly Message[] {
    const { metadata } = this.#options.cluster;
    const written = consumer?.role === 'consumer' ? undefined : metadata.topic(topic);
    const check = (
      kind: Exclude<OwnershipClaim['kind'], 'topicName'>,
      id: string | undefined,
      name = id ?? '',
    ): Message[] =>
      id !== undefined && this.isForeign(kind, id) ? [labMessage(`lab.foreign.${kind}`, { name })] : [];
    return [
      ...(transactionalId !== null && this.#mayExist('transactions', transactionalId)
        ? check('transactionalId', transactionalId)
        : []),
      ...check('topicId', written?.id, topic),
      ...(consumer && this.#mayExist('groups', consumer.groupId) ? check('groupId', consumer.groupId) : []),
    ];
  }

  /** @throws {LabError} The error of `checkAccess`, or NOT_OWNED for a warning that the user has not accepted. */
  checkProcess(workspace: Workspace, resources: ProducerResources): void {
    this.checkAccess(workspace, resources);
    const [warning] = resources.acceptsWarnings ? [] : this.listWarnings(resources);
    if (warning !== undefined) throw labError('NOT_OWNED', warning, 'hint.differentName');
  }

  /** Checks a process with `checkProcess`, and claims its transactional ID and group if they are unused. */
  admit(workspace: Workspace, resources: ProducerResources): void {
    // A scenario owns its whole cluster.
    if (workspace === 'scenario') return;
    this.checkProcess(workspace, resources);
    const { transactionalId: id, consumer } = resources;
    if (id !== null) {
      const isUnused = this.isShared
        ? this.isForeign('transactionalId', id) && !this.#mayExist('transactions', id)
        : workspace !== 'sandbox' && this.findTransactionalIdOwner(id) === undefined;
      if (isUnused) this.#claim({ workspace, kind: 'transactionalId', id });
    }
    if (consumer !== undefined && this.isForeign('groupId', consumer.groupId))
      this.#claim({ workspace, kind: 'groupId', id: consumer.groupId });
  }

  /**
   * Removes a workspace's processes, aborts its open transactions, and deletes its topics, transactional IDs and groups.
   * A resource that cannot be deleted yet, such as a group with members, stays claimed until the next call.
   * @param task Once it is cancelled, the call rejects instead of starting another change.
   */
  async clear(workspace: Workspace, task?: Task): Promise<void> {
    await this.#deleteTopics(workspace, task);
    const claims = this.#claims.filter((claim) => claim.workspace === workspace);
    if (claims.length === 0) return;
    const { metadata, admin } = this.#options.cluster;
    await this.#releaseTransactionalIds(claims, task);
    task?.throwIfCancelled();
    await admin.deleteGroups(claims.filter(({ kind }) => kind === 'groupId').map(({ id }) => id));
    const remaining = {
      groupId: await admin.listGroups(),
      topicId: metadata.topics().map(({ id }) => id),
      // A pending CreateTopics request with this prefix may still reach the controller.
      topicName: claims.map(({ id }) => id).filter((id) => id.startsWith(this.namePrefix)),
      // Kafka keeps a transactional ID until it expires. The sandbox keeps its claim until then, so that the user can
      // reuse the ID.
      transactionalId:
        this.isShared && workspace !== 'sandbox'
          ? []
          : metadata.transactions().map(({ transactionalId }) => transactionalId),
    };
    this.#release(claims.filter(({ kind, id }) => !remaining[kind].includes(id)));
  }

  /** Removes a workspace's processes and deletes its topics. */
  async #deleteTopics(workspace: Workspace, task: Task | undefined): Promise<void> {
    const { cluster, processes, keepsDemoTopic } = this.#options;
    task?.throwIfCancelled();
    await processes.clear(workspace);
    this.#release(
      this.#claims.filter((claim) => claim.workspace === workspace && this.#hasExternalRecords(claim)),
    );
    if (!this.#claims.some((claim) => claim.workspace === workspace)) return;
    await cluster.refresh?.();
    task?.throwIfCancelled();
    this.claimCreatedTopics();
    const names: string[] = [];
    for (const topic of cluster.metadata.topics()) {
      const claim = this.#findClaim('topicId', topic.id);
      if (claim?.workspace !== workspace) continue;
      const isKept = this.isShared && workspace === 'demo' && (await keepsDemoTopic?.(topic, task));
      if (isKept) this.#release([claim]);
      else names.push(topic.name);
    }
    task?.throwIfCancelled();
    await cluster.admin.deleteTopics(names);
  }

  /** Clears the demo's workspace and aborts the sandbox's open transactions. Its topics and groups remain. */
  async leave(task: Task): Promise<void> {
    await Promise.allSettled(this.#creations);
    await this.clear('demo', task);
    await this.#releaseTransactionalIds(this.#claims, task);
  }

  async #releaseTransactionalIds(claims: readonly OwnershipClaim[], task: Task | undefined): Promise<void> {
    const { cluster } = this.#options;
    await cluster.refresh?.();
    task?.throwIfCancelled();
    const owned = claims.filter(
      ({ kind, id }) => kind === 'transactionalId' && (!this.isShared || this.findEpochHolder(id) !== null),
    );
    await Promise.all(owned.map(({ id }) => cluster.admin.releaseTransactionalId(id)));
  }

  /** Returns the ID of the lab process that received the current epoch. If it is null, an application may have adopted the ID. */
  findEpochHolder(transactionalId: string): string | null {
    const { cluster, history } = this.#options;
    const current = cluster.metadata.transaction(transactionalId);
    const entry = history.epochs
      .list(transactionalId)
      .findLast(
        ({ producerId, epoch, processId }) =>
          processId !== null && producerId === current?.producerId && epoch === current.producerEpoch,
      );
    return entry?.processId ?? null;
  }

  /**
   * Clears every workspace, including the sandbox. Deleting the internal topics unloads both coordinators, which removes all
   * transactional IDs and groups, even those in use by external clients. The broker recreates these topics on demand.
   * On a shared cluster, only claimed resources are deleted.
   * @param beforeDeletion Throws to keep the data. The built-in broker handles no request between this call and the deletion.
   */
  async clearAll(beforeDeletion?: () => void): Promise<void> {
    const { cluster, processes } = this.#options;
    if (this.isShared) {
      beforeDeletion?.();
      for (const workspace of WORKSPACES) await this.clear(workspace);
      return;
    }
    await Promise.all(WORKSPACES.map((workspace) => processes.clear(workspace)));
    beforeDeletion?.();
    const claims = this.#claims;
    await cluster.admin.deleteTopics(cluster.metadata.topics().map(({ name }) => name));
    this.#release(claims);
  }

  /**
   * Exempts a topic or transactional ID from deletion when another client uses it. Runs before the request is handled, so that the
   * exemption is stored before any record is acknowledged.
   */
  #recordExternalUse({ api, request, clientId }: Exchange): void {
    if (api === InitProducerId) {
      const { transactionalId: id } = request as RequestData<typeof InitProducerId>;
      const claim = this.#findClaim('transactionalId', id ?? undefined);
      const isSandbox = this.#options.processes.findProcessId(clientId) !== null;
      if (id === null || (isSandbox && claim?.workspace === 'sandbox')) return;
      if (claim !== undefined) this.#release([claim]);
      // After a restart, only this claim tells the sandbox's open transactions from those of external clients.
      if (isSandbox)
        ignoreDiskError(() => this.#claim({ workspace: 'sandbox', kind: 'transactionalId', id }));
      return;
    }
    for (const { name, topicId } of (request as RequestData<typeof Produce>).topicData) {
      const written = this.#findClaim('topicId', this.#options.cluster.metadata.topic(name)?.id ?? topicId);
      if (written === undefined || written.hasExternalWrites) continue;
      this.#update(written, { hasExternalWrites: true });
    }
  }

  /**
   * Stores the leader epochs in which the demo writes. After a failover or a broker restart, the next start could not
   * otherwise distinguish its records from those of a later broker run.
   */
  #recordLeaderEpochs({ request }: Exchange): void {
    const { metadata } = this.#options.cluster;
    for (const { name, topicId } of (request as RequestData<typeof Produce>).topicData) {
      const topic = metadata.topic(name) ?? metadata.topics().find(({ id }) => id === topicId);
      const claim = this.#findClaim('topicId', topic?.id);
      if (topic === undefined || claim === undefined) continue;
      const leaderEpochs = metadata.partitions(topic.name).map(({ leaderEpoch }) => leaderEpoch);
      if (leaderEpochs.length === topic.partitionCount && String(leaderEpochs) !== String(claim.leaderEpochs))
        this.#update(claim, { leaderEpochs });
    }
  }

  /** Returns whether a sandbox process, also one of an earlier session, last initialized a transactional ID on the built-in broker. */
  isHeldBySandbox(transactionalId: string): boolean {
    return !this.isShared && this.#findClaim('transactionalId', transactionalId)?.workspace === 'sandbox';
  }

  /** Returns whether a client is a lab process, a broker or runs inside the lab. */
  isLabClient(clientId: string): boolean {
    const isInternal = isLabConsumer(clientId) || isBrokerClientId(clientId) || this.#clientIds.has(clientId);
    return isInternal || this.#options.processes.findProcessId(clientId) !== null;
  }

  /** Returns whether a client belongs to the demo or a scenario, or is a lab process that was removed. */
  isTemporaryClient(clientId: string | null): boolean {
    const { processes } = this.#options;
    if (processes.findProcessId(clientId) === null) return clientId !== null && this.#clientIds.has(clientId);
    return !processes
      .all()
      .some((process) => process.clientId === clientId && process.workspace === 'sandbox');
  }

  /**
   * Returns whether another client wrote to a claimed topic. The demo never writes after its lab exits, so records from a
   * later broker run (such as `fencepost broker`) count as external.
   */
  #hasExternalRecords({ kind, id, hasExternalWrites, leaderEpochs = [] }: OwnershipClaim): boolean {
    return (
      kind === 'topicId' &&
      (hasExternalWrites || this.#options.cluster.files?.hasRecordsFromLaterRun(id, leaderEpochs)) === true
    );
  }

  /** Returns true on a shared cluster for a resource that the lab has not claimed. */
  isForeign(kind: OwnershipClaim['kind'], id: string): boolean {
    return this.isShared && this.#findClaim(kind, id) === undefined;
  }

  /**
   * Returns true if a transactional ID or group may already exist. Without a complete listing, only an ID with the lab's prefix
   * is known to be unused.
   */
  #mayExist(part: 'transactions' | 'groups', id: string): boolean {
    const { metadata } = this.#options.cluster;
    if (metadata.isIncomplete?.(part) && !id.startsWith(this.namePrefix)) return true;
    return part === 'groups'
      ? metadata.groups().some(({ groupId }) => groupId === id)
      : metadata.transaction(id) !== undefined;
  }

  #findClaim(kind: OwnershipClaim['kind'], id: string | undefined): OwnershipClaim | undefined {
    return this.#claims.find((claim) => claim.kind === kind && claim.id === id);
  }

  #claim(claim: OwnershipClaim): void {
    this.#store([...this.#claims, claim]);
  }

  #update(target: OwnershipClaim, changes: Partial<OwnershipClaim>): void {
    this.#store(this.#claims.map((claim) => (claim === target ? { ...claim, ...changes } : claim)));
  }

  #release(released: readonly OwnershipClaim[]): void {
    if (released.length > 0) this.#store(this.#claims.filter((claim) => !released.includes(claim)));
  }

  #store(claims: readonly OwnershipClaim[]): void {
    this.#options.state.write(this.#stateKey, claims);
    this.#claims = claims;
    this.#options.onChange?.();
  }
}
