import type { ContentView } from '#core/inspect/views/record-views.ts';

const CONTROL = /\p{Cc}/gu;
const LAST_WITH_PICTURE = 0x1f;
const REPLACEMENT_CHARACTER = '\ufffd';
const CONTROL_PICTURES_START = 0x2400;
const DELETE = 0x7f;
const DELETE_PICTURE = '\u2421';
const HEX_DIGITS_PER_LINE = 32;

/**
 * Formats record content as text with visible control characters and preserved line breaks, or as hex with 16 bytes per
 * line.
 */
export function formatContent({ form, text }: Pick<ContentView, 'form' | 'text'>): string {
  if (form === 'hex') {
    const lines = text.match(new RegExp(`.{1,${HEX_DIGITS_PER_LINE}}`, 'g')) ?? [];
    return lines.map((line) => (line.match(/../g) ?? []).join(' ')).join('\n');
  }
  return text.replaceAll(CONTROL, (control) => {
    const code = control.charCodeAt(0);
    if (code > LAST_WITH_PICTURE) return code === DELETE ? DELETE_PICTURE : REPLACEMENT_CHARACTER;
    const picture = String.fromCharCode(CONTROL_PICTURES_START + code);
    return control === '\n' ? `${picture}\n` : picture;
  });
}
