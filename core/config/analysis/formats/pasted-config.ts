import type { ClientProfile } from '../../client/client-profile.ts';
import type { PropertyEntry } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';

/** The client types whose configuration can be analysed. */
export type AnalyzedClientType = 'producer' | 'consumer';

/** The Spring profiles that the result applies to, and those that the text mentions. */
export type SpringProfiles = {
  readonly active: readonly string[];
  readonly available: readonly string[];
};

/** The format of a pasted configuration. `unsupported` covers code, other programs' settings and unrelated text. */
export type ConfigFormat = 'properties' | 'spring-properties' | 'spring-yaml' | 'client-log' | 'unsupported';

/** The choices for a text that configures several clients or Spring profiles. */
export interface ConfigSelection {
  /** The client type to read if the text configures both or does not show which. Defaults to the producer. */
  readonly client?: AnalyzedClientType | undefined;
  /** Comma-separated Spring profiles that replace `spring.profiles.active`. */
  readonly springProfile?: string | undefined;
}

/** The settings that one Java client would receive from a pasted text. */
export interface PastedConfig {
  readonly format: ConfigFormat;
  readonly client: AnalyzedClientType;
  readonly entries: readonly PropertyEntry[];
  /**
   * Every part of the text that is neither in `entries` nor irrelevant to the client. A reader must account for all of
   * its input in one of these three ways, because Doctor reports that a client starts only if this list is empty.
   */
  readonly unread: readonly ConfigFinding[];
  /** Set if the text shows the client's version. */
  readonly profile?: ClientProfile;
  readonly springProfiles?: SpringProfiles | undefined;
  /** The assumptions that the reader made. */
  readonly findings?: readonly ConfigFinding[];
}
