/** The cards of the messages that wait in a system view. */

import { joinFirst } from '#core/base/join-first.ts';
import { formatContent } from '#core/format/record-content.ts';
import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ProtocolView, SystemNode, WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { COLUMNS, fitName } from '../labels/labels.ts';

/** The width that the column of cards adds to a system view, in CSS pixels. */
export const CARDS_WIDTH = 150;
/** The number of cards that are drawn. A commit on three brokers needs four, and a new instance one more. */
export const CARDS_MAX = 5;
const ENDS_MAX = 3;

/** A waiting message or, without `message`, a request that its client repeats. */
export interface MessageCard {
  readonly node: `message:${string}`;
  readonly api: string;
  /** Its ends, in the direction in which it travels. */
  readonly origins: readonly SystemNode[];
  readonly destinations: readonly SystemNode[];
  /** The client or coordinator that sent the request. */
  readonly sender: SystemNode;
  readonly isDelivered: boolean;
  readonly message: WaitingMessage | undefined;
}

/** Returns the cards of a delivered message and the waiting ones, oldest first, and then those of the repeated requests. */
export function listMessageCards(protocol: ProtocolView | null): MessageCard[] {
  const { delivered, waiting = [], retries = [] } = protocol ?? {};
  const messages = delivered ? [delivered, ...waiting] : waiting;
  return [...messages, ...retries].map(({ api, from, to }, index) => {
    const message = messages[index];
    const [origins, destinations] = message?.phase === 'response' ? [to, [from]] : [[from], to];
    return {
      node: `message:${message ? `${message.frame} ${message.phase}` : from}`,
      api,
      origins,
      destinations,
      sender: from,
      isDelivered: index === 0 && delivered !== undefined,
      message,
    };
  });
}

/** Returns the names of a card's two ends, such as `A` and `payments-0`. */
export function formatEnds({ origins, destinations, message }: MessageCard, t: Translate): string[] {
  const instance = message?.hasSenderRestarted ? 'earlier' : 'current';
  const formatEnd = (node: SystemNode): string => {
    const [type = '', ...rest] = node.split(':');
    const name = rest.join(':');
    return type === 'client'
      ? t('moment.client', { instance, client: toProcessLabel(name) })
      : t('waiting.end', { type, name: abbreviateNamePrefix(name) });
  };
  return [origins, destinations].map((nodes) => {
    const names = joinFirst(nodes.map(formatEnd), ENDS_MAX);
    const nodeId = nodes[0]?.startsWith('partition:') ? message?.nodeId : undefined;
    return nodeId === undefined ? names : `${names} (${t('system.onBroker', { nodeId })})`;
  });
}

/** The longest label of a key in a card's title, in monospace characters. */
export const TITLE_KEY_COLUMNS = 14;

/** Returns the name of a message, such as `Produce x-2`, `EndTxn COMMIT` or `EndTxn response`. */
export function formatTitle(
  { api, phase, marker, key, recordCount = 1 }: WaitingMessage,
  t: Translate,
  keyLabel = fitName(formatContent(key ?? null), TITLE_KEY_COLUMNS, COLUMNS),
): string {
  const records = key && `${keyLabel}${recordCount > 1 ? ` +${recordCount - 1}` : ''}`;
  const parts = phase === 'request' ? [api, marker, records] : [t('waiting.response', { api }), records];
  return parts.filter(Boolean).join(' ');
}

/** Returns the fields of a request that its receiver checks, or the offset in an ACK. */
export function formatFields(message: WaitingMessage, t: Translate): string {
  const fields =
    message.phase === 'request' ? (['producerId', 'epoch', 'sequence'] as const) : (['offset'] as const);
  return fields
    .flatMap((field) =>
      message[field] === undefined ? [] : t('waiting.field', { field, value: message[field] }),
    )
    .join(', ');
}
