import { boolean, type InferOutput, maxLength, nullable, object, picklist, pipe, string } from 'valibot';

const text = pipe(string(), maxLength(4096));

/** The fields of the connection dialog that are not secret. Validation drops any others. */
export const SAVED_CONNECTION = object({
  /** Unique among the saved connections. */
  name: text,
  mode: picklist(['form', 'file', 'text']),
  bootstrap: text,
  protocol: text,
  mechanism: text,
  username: text,
  trustStore: text,
  keyStore: text,
  verifiesHostName: boolean(),
  /** The path of a `client.properties`. */
  path: text,
  /** The passwords and pasted properties, encrypted with Electron's `safeStorage`. Null if none were saved. */
  encryptedSecrets: nullable(pipe(string(), maxLength(1 << 20))),
});

/** A connection to a remote cluster, as stored in the data directory. */
export type SavedConnection = InferOutput<typeof SAVED_CONNECTION>;
