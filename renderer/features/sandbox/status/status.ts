import type { Message } from '#core/base/message.ts';
import type { WriteOutcome } from '#core/lab-api/views/write-outcome.ts';
import { findErrorName, getErrorDescription } from '#core/protocol/errors.ts';
import { formatErrorLabel } from '../../../drawings/error-labels.ts';
import type { MessageKey } from '../../../i18n/en.ts';

type StatusName<Key> = Key extends `status.${infer Name}.detail` ? Name : never;

/** The sandbox's status message: the messages `status.<name>` and `status.<name>.detail`, and their arguments. */
export interface Status {
  readonly name: StatusName<MessageKey>;
  readonly params?: { readonly [name: string]: string | number };
  /** The description of the error that it reports. */
  readonly meaning?: Message | undefined;
  /** A second status, such as a broker that is down. Its headline is shown before this status's detail text. */
  readonly note?: Status | undefined;
}

/** Returns the status message for the result of a write. */
export function toStatus({ name, ...params }: WriteOutcome): Status {
  if (!('errorCode' in params)) return { name, params };
  const error = findErrorName(params.errorCode);
  return {
    name,
    params: { error: formatErrorLabel(params.errorCode) },
    meaning: error && getErrorDescription(error),
  };
}
