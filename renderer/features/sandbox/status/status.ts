import type { MessageKey } from '../../../i18n/en.ts';

type StatusName<Key> = Key extends `status.${infer Name}.detail` ? Name : never;

/** The sandbox's status message: the messages `status.<name>` and `status.<name>.detail`, and their arguments. */
export interface Status {
  readonly name: StatusName<MessageKey>;
  readonly params?: { readonly [name: string]: string | number };
  /** A second status, such as a broker that is down. Its headline is shown before this status's detail text. */
  readonly note?: Status | undefined;
}
