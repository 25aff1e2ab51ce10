import type { ClientProfile } from '../../client/client-profile.ts';
import type { ConfigException } from '../../definition/config-exception.ts';
import type { PropertyEntry } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';

/** The client types whose configuration can be analysed. */
export type AnalyzedClientType = 'producer' | 'consumer';

/** The kind of application that a text configures: a client, or a Kafka Streams application, whose producer is analysed. */
export type ConfigTarget = AnalyzedClientType | 'streams';

/** The Spring profiles that the result applies to, and those that the text mentions. */
export type SpringProfiles = {
  readonly active: readonly string[];
  readonly available: readonly string[];
};

/** The format of a pasted configuration. `unsupported` covers other client libraries and unrelated text. */
export type ConfigFormat =
  | 'properties'
  | 'spring-properties'
  | 'spring-yaml'
  | 'java'
  | 'client-log'
  | 'unsupported';

/** A setting whose value is known only at run time. `key` is null if it could be any setting. */
export interface UnresolvedSetting {
  readonly key: string | null;
  readonly line: number;
}

/** The settings that one Java client would receive from a pasted text. */
export interface PastedConfig {
  readonly format: ConfigFormat;
  readonly entries: readonly PropertyEntry[];
  /** Set if the text shows which client it configures. */
  readonly client?: AnalyzedClientType | undefined;
  /** Set if the text shows the client's version. */
  readonly profile?: ClientProfile | undefined;
  readonly isStreams?: boolean;
  readonly springProfiles?: SpringProfiles | undefined;
  readonly unresolved?: readonly UnresolvedSetting[];
  /** An error found while parsing, such as a malformed escape or a value of the wrong Java type. */
  readonly error?: { readonly exception: ConfigException; readonly line: number | null } | undefined;
  /** Findings specific to the input format. */
  readonly findings?: readonly ConfigFinding[];
}
