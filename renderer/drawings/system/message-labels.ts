/** The text and colour of the messages and links in a system view. */

import { formatContent } from '#core/format/record-content.ts';
import type {
  MessageOutcome,
  SystemLink,
  SystemMessage,
  SystemNode,
  SystemView,
} from '#core/lab-api/views/system-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { getErrorName } from '../error-labels.ts';
import { COLUMNS, fitName } from '../labels/labels.ts';
import type { Neighbours } from '../labels/neighbours.ts';
import { toNamed } from '../labels/record-labels.ts';
import { formatClientName } from './client-labels.ts';

/** A longer key would push the epoch out of a connector's label. */
const KEY_COLUMNS_MAX = 8;

const OUTCOME_COLOURS: Readonly<Record<MessageOutcome, string>> = {
  sent: 'text-2',
  delivered: 'text-2',
  rejected: 'status-rejected',
  held: 'status-open',
  delayed: 'status-open',
  lost: 'status-aborted',
  responseHeld: 'text-2',
  responseLost: 'text-2',
  duplicated: 'status-duplicate',
  deduplicated: 'status-committed',
  discarded: 'status-aborted',
};

/** Returns the colour token of a message. */
export function getMessageColour({ name, outcome }: SystemMessage): string {
  if (name === 'COMMIT') return 'status-committed';
  return name === 'ABORT' ? 'status-aborted' : OUTCOME_COLOURS[outcome];
}

/** Returns true if a message is a first attempt that has met no fault or error. */
export function isRoutine({ outcome, previousOutcome }: SystemMessage): boolean {
  return (outcome === 'sent' || outcome === 'delivered') && previousOutcome === undefined;
}

/** Returns the latest message on a client's outgoing links. */
export function findLastSent({ links }: SystemView, id: string): SystemMessage | undefined {
  return links
    .flatMap(({ from, message }) => (from === `client:${id}` && message) || [])
    .sort((a, b) => b.seq - a.seq)[0];
}

/** A message with the label that its key has among its topic's records. */
type LabelledMessage = SystemMessage & { readonly keyLabel?: string };

/**
 * Returns a function that labels a message's key among the records of its topic.
 * @param keys The keys of all the drawn messages, which need not be in a log.
 */
export function createKeyLabeller(
  neighbours: Neighbours,
  keys: readonly (string | null | undefined)[],
  columns = KEY_COLUMNS_MAX,
) {
  return (key: string | null | undefined, ends: readonly SystemNode[]): string => {
    const topic = ends.map((node) => /^partition:(.*)-\d+$/s.exec(node)?.[1]).find(Boolean);
    return neighbours.getRecords(topic, keys.map(toNamed)).fitName(toNamed(key), columns, COLUMNS);
  };
}

/** Returns the contents of a message, such as `o-2 +3, e0` or `EndTxn, e0`. */
export function formatMessage(
  { name, key, keyLabel, recordCount, epoch }: LabelledMessage,
  t: Translate,
): string {
  const suffix = epoch === undefined ? '' : `, e${epoch}`;
  if (recordCount === undefined) return name + suffix;
  // Beside a producer's card, a bare count would read as its total.
  if (!key)
    return t(name === 'Produce' ? 'message.batch' : 'message.records', { count: recordCount }) + suffix;
  const shortKey = keyLabel ?? fitName(formatContent(key), KEY_COLUMNS_MAX, COLUMNS);
  return `${shortKey}${recordCount > 1 ? ` +${recordCount - 1}` : ''}${suffix}`;
}

/** Returns the outcome of a message, or by default of its own attempt. */
export function formatOutcome({ name, outcome: own }: SystemMessage, t: Translate, outcome = own): string {
  return t(`message.outcome.${outcome}`, { name });
}

/** Returns a message and everything that happened to it, such as `o-1: ACK lost, sent again, stored again`. */
export function describeMessage(message: SystemMessage, t: Translate): string {
  const { previousOutcome, errorCode } = message;
  const retry = previousOutcome ? [formatOutcome(message, t, previousOutcome), t('message.retry')] : [];
  const error = errorCode ? [getErrorName(errorCode) || errorCode] : [];
  return `${formatMessage(message, t)}: ${[...retry, formatOutcome(message, t), ...error].join(', ')}`;
}

/** Returns the traffic of a link, with two significant digits. */
export function formatRate({ perSecond, unit }: NonNullable<SystemLink['rate']>, t: Translate): string {
  return t(`message.rate.${unit}`, { rate: Number(perSecond.toPrecision(2)) });
}

/** Returns the text alternative of a link. */
export function describeLink(
  { from, to, kind, message }: SystemLink,
  view: SystemView,
  t: Translate,
): string {
  const formatNode = (node: SystemNode): string => {
    const client = view.clients.find(({ id }) => node === `client:${id}`);
    const [type = '', ...name] = node.split(':');
    return client ? formatClientName(client, t) : t('system.node', { type, name: name.join(':') });
  };
  const detail = kind === 'revoked' ? t('message.revoked') : message && describeMessage(message, t);
  return `${formatNode(from)} → ${formatNode(to)}${detail ? ` (${detail})` : ''}`;
}
