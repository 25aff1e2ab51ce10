import type { TlsSettings } from '#core/base/network.ts';

/** The supported values of `sasl.mechanism`. */
export const SASL_MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

/** A SASL mechanism and its credentials. */
export type SaslSettings = {
  readonly mechanism: (typeof SASL_MECHANISMS)[number];
  readonly username: string;
  readonly password: string;
};

/**
 * Encryption and authentication settings as plain JSON. They contain secrets: pass them to a child process only over
 * IPC, and keep them out of events, errors and client configs.
 */
export type SecuritySettings = { readonly tls?: TlsSettings; readonly sasl?: SaslSettings };

/** A cluster's address and security settings. `bootstrap` is a comma-separated list of `host:port`. */
export type ConnectionSettings = SecuritySettings & { readonly bootstrap: string };

/** Returns the `security.protocol` that the settings implement. */
export function getSecurityProtocol({
  tls,
  sasl,
}: SecuritySettings): 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL' {
  const transport = tls === undefined ? 'PLAINTEXT' : 'SSL';
  return sasl === undefined ? transport : `SASL_${transport}`;
}
