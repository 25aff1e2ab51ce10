import { type Message, MessageError } from '#core/base/message.ts';
import { directoryMessage } from './directory-messages.ts';

/** The reason why a data directory cannot be opened. */
export type LogDirectoryProblem =
  'notALogDirectory' | 'locked' | 'unreadable' | 'brokerCount' | 'profile' | 'unsafe';

/** Thrown when a data directory cannot be opened. */
export class LogDirectoryError extends MessageError {
  override readonly name = 'LogDirectoryError';
  readonly problem: LogDirectoryProblem;

  constructor(problem: LogDirectoryProblem, message: Message, options?: ErrorOptions) {
    super(message, options);
    this.problem = problem;
  }
}

/** Thrown for a data directory with Kafka logs that Fencepost did not create. It can be opened read-only instead. */
export class ForeignDirectoryError extends MessageError {
  override readonly name = 'ForeignDirectoryError';
  readonly directory: string;

  /** @param partition The foreign partition, if the rest of the directory is the lab's. */
  constructor(directory: string, partition?: string) {
    super(
      partition === undefined
        ? directoryMessage('directory.foreign', { directory })
        : directoryMessage('directory.foreignPartition', { directory, partition }),
    );
    this.directory = directory;
  }
}
