/** Thrown when a snapshot archive fails validation. The message is a user-facing reason. */
export class InvalidSnapshotError extends Error {
  override readonly name = 'InvalidSnapshotError';
}
