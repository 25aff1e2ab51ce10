import { MessageError } from '#core/base/message.ts';

/** Thrown when a snapshot archive fails validation. The message is a user-facing reason. */
export class InvalidSnapshotError extends MessageError {
  override readonly name = 'InvalidSnapshotError';
}
