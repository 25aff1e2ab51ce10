import * as v from 'valibot';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { OwnershipView, Workspace } from '#core/lab-api/workspace.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { Cluster, TopicSpec } from './cluster/cluster.ts';
import { isLabConsumer } from './consumers/consumer-client-id.ts';
import { findFreeName } from './free-name.ts';
import { ADMIN_CLIENT_ID, SEED_CLIENT_ID } from './lab-clients.ts';
import type { ProcessManager } from './producers/process-manager.ts';
import type { StateStore } from './state-store.ts';

const TEMPORARY_WORKSPACES = ['demo', 'scenario', 'experiment'] as const;
const STATE_KEY = 'workspaces';

const OWNERSHIP_CLAIM = v.object({
  workspace: v.picklist(TEMPORARY_WORKSPACES),
  kind: v.picklist(['topicId', 'transactionalId', 'groupId']),
  id: v.string(),
  /** Set on a topic once another client has sent records to it. */
  hasExternalWrites: v.exactOptional(v.boolean()),
});

type OwnershipClaim = v.InferOutput<typeof OWNERSHIP_CLAIM>;
type TemporaryWorkspace = OwnershipClaim['workspace'];
type ProducerResources = Pick<ProducerSettings, 'topic' | 'transactionalId'>;

interface WorkspacesOptions {
  readonly cluster: Cluster;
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
  readonly #clientIds = new Set([SEED_CLIENT_ID, ADMIN_CLIENT_ID]);
  #claims: readonly OwnershipClaim[];

  constructor(options: WorkspacesOptions) {
    this.#options = options;
    this.#claims = options.state.read(STATE_KEY, v.array(OWNERSHIP_CLAIM)) ?? [];
    options.cluster.brokerEvents?.observeArrival((exchange) => this.#recordExternalUse(exchange));
  }

  /** Creates an empty topic and returns its name, which has a numeric suffix if the requested name is taken. */
  async createTopic(workspace: TemporaryWorkspace, topic: TopicSpec): Promise<string> {
    const { metadata, admin } = this.#options.cluster;
    const name = findFreeName(topic.name, (candidate) => metadata.isTopicNameTaken(candidate));
    const { id } = await admin.createTopic({ ...topic, name });
    this.#claim({ workspace, kind: 'topicId', id });
    return name;
  }

  /** Reserves and returns an unused transactional ID: `wanted`, with a numeric suffix if that is taken. */
  reserveTransactionalId(workspace: TemporaryWorkspace, wanted: string): string {
    const id = findFreeName(wanted, (candidate) => this.findTransactionalIdOwner(candidate) !== undefined);
    this.#claim({ workspace, kind: 'transactionalId', id });
    return id;
  }

  /** Reserves and returns an unused group ID: `wanted`, with a numeric suffix if that is taken. */
  async reserveGroupId(workspace: TemporaryWorkspace, wanted: string): Promise<string> {
    const groups = await this.#options.cluster.admin.listGroups();
    const id = findFreeName(
      wanted,
      (candidate) => groups.includes(candidate) || this.#findClaim('groupId', candidate) !== undefined,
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

  /** Returns the owner of every topic and transactional ID. */
  describe(): OwnershipView {
    const { metadata } = this.#options.cluster;
    return {
      topics: metadata
        .topics()
        .filter(({ isInternal }) => !isInternal)
        .map(({ name }) => ({ name, workspace: this.findOwner(name) })),
      transactionalIds: metadata.transactions().map(({ transactionalId: name }) => ({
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
    const { cluster, processes } = this.#options;
    await processes.clear(workspace);
    this.#release(
      this.#claims.filter((claim) => claim.workspace === workspace && this.#hasExternalRecords(claim)),
    );
    const claims = this.#claims.filter((claim) => claim.workspace === workspace);
    if (claims.length === 0) return;
    const listIds = (kind: OwnershipClaim['kind']): string[] =>
      claims.filter((claim) => claim.kind === kind).map(({ id }) => id);
    const { metadata, admin } = cluster;
    const topics = metadata.topics().filter(({ id }) => listIds('topicId').includes(id));
    await admin.deleteTopics(topics.map(({ name }) => name));
    await Promise.all(listIds('transactionalId').map((id) => admin.releaseTransactionalId(id)));
    await admin.deleteGroups(listIds('groupId'));
    const remaining = {
      groupId: await admin.listGroups(),
      topicId: metadata.topics().map(({ id }) => id),
      transactionalId: metadata.transactions().map(({ transactionalId }) => transactionalId),
    };
    this.#release(claims.filter(({ kind, id }) => !remaining[kind].includes(id)));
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
    const { cluster, processes } = this.#options;
    await Promise.all(
      [...TEMPORARY_WORKSPACES, 'sandbox' as const].map((workspace) => processes.clear(workspace)),
    );
    const claims = this.#claims;
    await cluster.admin.deleteTopics(cluster.metadata.topics().map(({ name }) => name));
    this.#release(claims);
  }

  /**
   * Exempts a topic or transactional ID from deletion when another client uses it. Runs before the request is handled, so that the
   * exemption is stored before any record is acknowledged.
   */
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
      const written = this.#findClaim('topicId', this.#options.cluster.metadata.topic(name)?.id ?? topicId);
      if (written === undefined || written.hasExternalWrites) continue;
      this.#store(
        this.#claims.map((claim) => (claim === written ? { ...claim, hasExternalWrites: true } : claim)),
      );
    }
  }

  /** Returns whether a client is a lab process or runs inside the lab. */
  isLabClient(clientId: string): boolean {
    const isInternal = isLabConsumer(clientId) || this.#clientIds.has(clientId);
    return isInternal || this.#options.processes.findProcessId(clientId) !== null;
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
   * Returns whether another client wrote to a claimed topic. A temporary workspace never writes after its lab exits, so records from a
   * later broker run (such as `fencepost broker`) count as external.
   */
  #hasExternalRecords({ kind, id, hasExternalWrites }: OwnershipClaim): boolean {
    return (
      kind === 'topicId' &&
      (hasExternalWrites || this.#options.cluster.files?.hasRecordsFromLaterRun(id)) === true
    );
  }

  #findClaim(kind: OwnershipClaim['kind'], id: string | undefined): OwnershipClaim | undefined {
    return this.#claims.find((claim) => claim.kind === kind && claim.id === id);
  }

  #claim(claim: OwnershipClaim): void {
    this.#store([...this.#claims, claim]);
  }

  #release(released: readonly OwnershipClaim[]): void {
    if (released.length > 0) this.#store(this.#claims.filter((claim) => !released.includes(claim)));
  }

  #store(claims: readonly OwnershipClaim[]): void {
    this.#options.state.write(STATE_KEY, claims);
    this.#claims = claims;
  }
}
