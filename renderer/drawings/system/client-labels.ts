/** The names, statuses and epoch comparisons on clients' cards. */
import { isExternalInstance, isExternalProcess } from '#core/base/external-process.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ClientStatus, ClientSummary } from '#core/lab-api/views/client-views.ts';
import type { EpochRise } from '#core/lab-api/views/system-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import type { GlyphName } from '../glyphs/glyph-name.ts';

const STATUS_GLYPHS: Readonly<Record<ClientStatus, GlyphName>> = {
  notStarted: 'notStarted',
  starting: 'starting',
  running: 'running',
  inTransaction: 'open',
  mustAbort: 'aborted',
  paused: 'paused',
  timedOut: 'rejected',
  zombie: 'fenced',
  fenced: 'fenced',
  failed: 'fails',
  killed: 'fails',
  exited: 'dead',
  stopped: 'notStarted',
  connected: 'running',
  disconnected: 'dead',
  left: 'dead',
  fencedAndLeft: 'fenced',
};
const ABSENT_STATUSES: readonly ClientStatus[] = [
  'notStarted',
  'killed',
  'exited',
  'stopped',
  'disconnected',
  'left',
];

/** Returns a name such as `Producer A`, or the client.id of an external client that is no known instance. */
export function formatClientName({ id, role }: ClientSummary, t: Translate): string {
  return t('story.subject', {
    role: ((isExternalInstance(id) || !isExternalProcess(id)) && role) || 'external',
    client: toProcessLabel(id),
  });
}

/** Returns the glyph and label of a client's status. */
export function describeStatus(
  { status }: Pick<ClientSummary, 'status'>,
  t: Translate,
): { readonly glyph: GlyphName; readonly label: string } {
  return { glyph: STATUS_GLYPHS[status], label: t(`client.status.${status}`) };
}

/** Returns true if a client is not running or, for an external one, has no connection. A fenced one keeps its emphasis. */
export function isAbsent({ status }: ClientSummary): boolean {
  return ABSENT_STATUSES.includes(status);
}

/** Returns true if a client has ended, and a newer instance has completed the takeover of its transactional ID. */
export function isFencedAfterEnd(client: ClientSummary): boolean {
  return isAbsent(client) && client.heldEpoch?.standing === 'replaced' && !client.heldEpoch.isAborting;
}

/** Returns whether the coordinator accepts a client's epoch. An absent client holds none. */
export function classifyEpoch(client: ClientSummary): 'current' | 'stale' | 'unknown' {
  const standing = client.heldEpoch?.standing ?? 'unknown';
  if (isAbsent(client) || standing === 'unknown' || standing === 'renewing') return 'unknown';
  return standing === 'current' ? 'current' : 'stale';
}

/** Returns a comparison with the current epoch, such as `older than 2`. Empty if the client has no epoch. */
export function formatEpochComparison(client: ClientSummary, t: Translate): string {
  if (client.heldEpoch === null) return '';
  const { standing, epoch, currentEpoch } = client.heldEpoch;
  if (currentEpoch === null || standing === 'unknown') return t('client.epoch.unknown');
  if (standing === 'current') return t(isAbsent(client) ? 'client.epoch.last' : 'client.epoch.current');
  if (standing === 'renewing')
    return t(isAbsent(client) ? 'client.epoch.last' : 'client.epoch.renewing', { currentEpoch });
  const comparison = t(epoch < currentEpoch ? 'client.epoch.older' : 'client.epoch.otherPid', {
    currentEpoch,
  });
  return isFencedAfterEnd(client) ? t('client.epoch.fenced', { comparison }) : comparison;
}

/** Returns the reason for an epoch bump, such as `B started as a new instance`. */
export function formatRiseReason({ cause, processId }: EpochRise, t: Translate): string {
  return t(`system.rise.${cause}`, { client: toProcessLabel(processId) ?? '?' });
}

/** Returns the seconds that a countdown shows. It stays at 1 until the lab has reported the timeout. */
export function countSeconds(expiresAtMs: number, nowMs: number): number {
  return Math.max(1, Math.ceil((expiresAtMs - nowMs) / 1000));
}
