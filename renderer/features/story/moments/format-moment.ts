/** Words moments and conditions, for the sandbox's headline, the slider, the presenter view and both exports. */
import { formatContent } from '#core/format/record-content.ts';
import type { Condition, MomentText, NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { formatErrorLabel } from '../../../drawings/error-labels.ts';
import { COLUMNS, fitText } from '../../../drawings/labels/labels.ts';
import { formatZonedTime } from '../../../i18n/format-units.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

/** A part of an explanation. One with a target refers to the client's card, or to its coordinator or partition. */
export interface TextPart {
  readonly text: string;
  readonly target?: 'client' | 'broker';
}

/** A key of this many characters leaves the headline on one line. */
const KEY_COLUMNS_MAX = 24;
const PHRASE = /(⟪.*?⟫|⟦.*?⟧)/;
/** The values that add a sentence of their own to the headline of any moment, and to its explanation. */
const HEADLINE_ADDITIONS = ['unreplicated', 'lostCount'] as const;
const ADDITIONS = [
  'topicCount',
  'expired',
  'staleEpoch',
  'endedBy',
  'newEpoch',
  'indexFile',
  'tombstone',
  'noClientId',
  'reordered',
  'firstSequence',
  'unacknowledged',
  'unconfirmedCommit',
] as const;
const COMPACTION_LIMITS = [
  ...['logEnd', 'activeSegment', 'openTransaction', 'highWatermark'],
  ...['minCompactionLag', 'dirtyRatio', 'suspended', 'failed'],
] as const;
const RETENTION_LIMITS = ['logEnd', 'withinRetention', 'highWatermark', 'suspended'] as const;

/** Returns the headline of a moment. */
export function formatHeadline({ name, values }: MomentText, t: Translate): string {
  let headline = t(`moment.${name}`, toParams(values, t));
  for (const value of HEADLINE_ADDITIONS)
    if (value in values) headline = t(`moment.${value}`, { ...values, headline });
  return values['workspace'] === 'demo' ? t('moment.ofDemo', { headline }) : headline;
}

/** Returns the headline of a moment and its explanation. The values can come from an untrusted file. */
export function formatMoment(
  { name, values }: MomentText,
  t: Translate,
): { readonly headline: string; readonly detail: readonly TextPart[] } {
  const params = toParams(values, t);
  const compaction = COMPACTION_LIMITS.find((limit) => limit === values['compactionLimit']);
  const retention = RETENTION_LIMITS.find((limit) => limit === values['retentionLimit']);
  const sentences = [
    t(`moment.${name}.detail`, params),
    ...ADDITIONS.map((value) => value in values && t(`moment.${value}`, params)),
    compaction && t(`cleanup.compaction.${compaction}`, params),
    retention && t(`cleanup.retention.${retention}`, params),
  ];
  const detail = sentences
    .filter(Boolean)
    .join(' ')
    .split(PHRASE)
    .map(
      (text, index): TextPart =>
        index % 2 === 0
          ? { text }
          : { text: text.slice(1, -1), target: text.startsWith('⟪') ? 'client' : 'broker' },
    );
  return { headline: formatHeadline({ name, values }, t), detail };
}

/** Returns the sentences about a lasting state. */
export function formatCondition({ name, values }: Condition, t: Translate): string {
  return t(`condition.${name}`, toParams(values, t));
}

function toParams(values: NarrationValues, t: Translate): NarrationValues {
  const { errorCode, deleteHorizonMs, key, sendCount } = values;
  return {
    ...values,
    ...('client' in values && nameClients(values, t)),
    ...('isInputOmitted' in values && { topic: t('moment.omittedInput') }),
    ...('call' in values && { call: t('moment.call', values) }),
    ...('api' in values && { request: t('moment.request', values), response: t('moment.response', values) }),
    ...(sendCount !== undefined && { count: sendCount }),
    hasKey: String(key !== undefined),
    ...(key !== undefined && { key: fitText(formatContent(String(key)), KEY_COLUMNS_MAX, COLUMNS) }),
    ...(typeof deleteHorizonMs === 'number' && { horizon: formatZonedTime(deleteHorizonMs) }),
    ...(typeof errorCode === 'number' && { error: formatErrorLabel(errorCode) }),
  };
}

/** `Client` and `subject` begin a sentence. The latter has the role too, because a bare "A" is easy to misread there. */
function nameClients(values: NarrationValues, t: Translate): NarrationValues {
  const { by, transactionalId } = values;
  // The logs of an earlier launch identify a producer only by its transactional.id.
  if (values['instance'] === 'unknown' && transactionalId)
    return nameClients({ ...values, client: transactionalId, instance: 'current' }, t);
  // A process that took over from itself has two instances, which a sentence must not call by one name.
  const isOwnSuccessor = by !== '?' && by === values['client'];
  const instance = isOwnSuccessor ? 'earlier' : (values['instance'] ?? 'current');
  const successor = isOwnSuccessor ? 'restarted' : by === '?' ? 'unknown' : 'current';
  const client = t('moment.client', { ...values, instance });
  const Client = instance === 'current' ? client : client.charAt(0).toUpperCase() + client.slice(1);
  return {
    client,
    Client,
    subject: instance === 'current' ? t('story.subject', values) : Client,
    ...(by !== undefined && { by: t('moment.client', { client: by, instance: successor }) }),
  };
}
