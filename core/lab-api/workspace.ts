/**
 * The part of the lab that owns a topic, transactional ID or producer process.
 *
 * The demo and the sandbox share one broker but none of these resources. Everything that the user or an external client creates
 * belongs to `sandbox`, which is never cleaned up automatically. `scenario` owns the processes on a temporary cluster.
 */
export type Workspace = 'demo' | 'scenario' | 'sandbox';

/** A topic or transactional ID with the workspace that owns it. */
export type OwnedName = { readonly name: string; readonly workspace: Workspace };

/** The owners of all non-internal topics and of all transactional IDs that the coordinator stores. */
export type OwnershipView = {
  readonly topics: readonly OwnedName[];
  readonly transactionalIds: readonly OwnedName[];
};
