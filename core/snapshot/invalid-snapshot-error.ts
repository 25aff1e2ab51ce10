import { type Message, MessageError } from '#core/base/message.ts';
import { parseMessage } from '#core/lab-api/message.ts';

/** Thrown when a snapshot archive fails validation. The message is a user-facing reason. */
export class InvalidSnapshotError extends MessageError {
  override readonly name = 'InvalidSnapshotError';

  constructor(reason: Message | string) {
    super(typeof reason === 'string' ? parseMessage(reason, 'pack') : reason);
  }
}
