import { DEFAULT_SETTLE_SECONDS } from './views/verify-views.ts';

/** The options of `fencepost verify` that a replay needs again, because a log snapshot does not supply them. */
const REPLAY_OPTIONS = [
  'port',
  'settle',
  'allow-restart',
  'database',
  'send',
  'read',
  'reset',
  'check',
] as const;
type ReplayOption = (typeof REPLAY_OPTIONS)[number];

const DEFAULTS: Partial<Record<ReplayOption, string>> = { port: '0', settle: String(DEFAULT_SETTLE_SECONDS) };

/**
 * Returns the arguments that follow `--replay FILE`, without those that have their default value.
 * @param getValue Returns the search's value of an option, or whether it was given if it takes none.
 */
export function listReplayOptions(
  getValue: (name: ReplayOption) => string | boolean | undefined,
): readonly string[] {
  return REPLAY_OPTIONS.flatMap((name) => {
    const value = getValue(name);
    if (!value || value === DEFAULTS[name]) return [];
    return value === true ? `--${name}` : [`--${name}`, value];
  });
}
