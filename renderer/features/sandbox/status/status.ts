import type { MessageKey } from '../../../i18n/en.ts';

type StatusName<Key> = Key extends `status.${infer Name}.detail` ? Name : never;

/** The sandbox's status message: the messages `status.<name>` and `status.<name>.detail`, and their arguments. */
export interface Status {
  readonly name: StatusName<MessageKey>;
  readonly params?: { readonly [name: string]: string | number };
  /** A second fact, whose headline precedes the detail. */
  readonly note?: Status | undefined;
}
