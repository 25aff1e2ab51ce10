/** A major version of the Java client, which determines configuration defaults and validation rules. */
export type ClientProfile = '2.x' | '3.x' | '4.x';

/** Oldest first. */
export const CLIENT_PROFILES: readonly ClientProfile[] = ['2.x', '3.x', '4.x'];

/** The kafka-clients release that each profile emulates. */
export const RELEASE_BY_PROFILE: { readonly [P in ClientProfile]: string } = {
  '2.x': '2.8.2',
  '3.x': '3.9.1',
  '4.x': '4.3.1',
};
