import type { SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { describeItem, describeLifelines, listOmissions, type SequenceLabel } from './sequence-labels.ts';
import { placeItems } from './sequence-layout.ts';

/**
 * The characters that could end a statement or start markup, a comment, a formula or a directive such as `wrap:`. It lists
 * the safe ones, because names and records are untrusted.
 */
const UNSAFE_CHARACTERS = /[^\p{L}\p{N} .,:=()/_×→–…-]|:(?! )|(?<=^(?:no)?wrap):/giu;

/** Mermaid widens a diagram to fit its labels. */
const RECORD_CHARACTERS_MAX = 64;

/** Returns a sequence diagram in Mermaid's syntax. */
export function formatMermaid(view: SequenceView, t: Translate): string {
  const lifelines = describeLifelines(view, t);
  const participants = lifelines.map((label, index) => `participant P${index} as ${formatLabel(label)}`);
  const notice = listOmissions(view, t).map((sentence) => `%% ${sentence}`);
  const wide = { ...view, recordCharactersMax: RECORD_CHARACTERS_MAX };
  const statements = placeItems(view).map(({ item, shape, from, to }) => {
    const label = formatLabel(describeItem(item, wide, t));
    if (shape === 'arrow') return `P${from}${getArrow(item)}P${to}: ${label}`;
    return `Note over ${shape === 'band' ? `P0,P${lifelines.length - 1}` : `P${from}`}: ${label}`;
  });
  return `${['sequenceDiagram', ...notice, ...participants, ...statements].join('\n  ')}\n`;
}

/** Returns a dotted line for a response. A message that did not arrive ends in a cross, and a held one in an open head. */
function getArrow(item: SequenceItem): string {
  const line = item.kind === 'response' || item.kind === 'verified' ? '--' : '-';
  const delivery = 'delivery' in item ? item.delivery : 'delivered';
  return line + (delivery === 'lost' ? 'x' : delivery === 'held' ? ')' : '>>');
}

function formatLabel({ title, detail, remark }: SequenceLabel): string {
  return [title, remark, ...(detail?.split('\n') ?? [])]
    .flatMap((line) => (line ? [escapeText(line)] : []))
    .join('<br/>');
}

function escapeText(text: string): string {
  const printable = text
    .replace(/\s/g, ' ')
    .replace(/\p{Cc}|\p{Cs}/gu, '\ufffd')
    .trim();
  // Mermaid needs text after `as`.
  return printable.replace(UNSAFE_CHARACTERS, (character) => `#${character.codePointAt(0)};`) || '#32;';
}
