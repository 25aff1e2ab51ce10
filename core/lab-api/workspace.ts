/**
 * The part of the lab that owns a topic, transactional ID or producer process.
 *
 * Workspaces share one broker but none of these resources. Everything that the user or an external client creates belongs to
 * `sandbox`, the only workspace that is never cleaned up automatically.
 */
export type Workspace = 'demo' | 'scenario' | 'experiment' | 'sandbox';
