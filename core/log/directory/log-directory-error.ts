import { type Message, MessageError } from '#core/base/message.ts';

/** The reason why a data directory cannot be opened. */
export type LogDirectoryProblem = 'notALogDirectory' | 'locked' | 'unreadable' | 'brokerCount';

/** Thrown when a data directory cannot be opened. */
export class LogDirectoryError extends MessageError {
  override readonly name = 'LogDirectoryError';
  readonly problem: LogDirectoryProblem;

  constructor(problem: LogDirectoryProblem, message: Message, options?: ErrorOptions) {
    super(message, options);
    this.problem = problem;
  }
}
