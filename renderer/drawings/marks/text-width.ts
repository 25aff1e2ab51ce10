/**
 * Text measurement without the DOM. IBM Plex Mono is 0.6 em wide, and Hangul and other wide characters are 1 em. IBM
 * Plex Sans uses the advances below (thousandths of an em, regular weight, U+0020 to U+007E), plus 3 % when bold.
 */
const SANS_ADVANCES = [
  236, 284, 419, 713, 598, 927, 694, 242, 335, 335, 450, 600, 272, 399, 272, 383, 600, 600, 600, 600, 600,
  600, 600, 600, 600, 600, 292, 292, 600, 600, 600, 477, 891, 641, 653, 621, 671, 583, 559, 695, 707, 400,
  510, 634, 501, 812, 707, 708, 606, 708, 640, 581, 572, 678, 609, 891, 613, 593, 580, 317, 383, 317, 600,
  565, 600, 534, 580, 503, 580, 549, 324, 528, 568, 250, 250, 527, 272, 873, 568, 560, 580, 580, 367, 487,
  351, 568, 492, 768, 507, 499, 464, 343, 314, 343, 600,
];
const FIRST_CODE_POINT = 0x20;
const DEFAULT_ADVANCE = 560;
const WIDE_ADVANCE = 1000;
const ELLIPSIS_ADVANCE = 810;
const EMOJI_ADVANCE = 1250;
const FIRST_EMOJI = 0x1f000;

export interface TextStyle {
  /** Pixels. */
  readonly size: number;
  readonly font?: 'mono' | 'ui';
  /** 400, 500 or 600. */
  readonly weight?: number;
}

/** Returns whether a character is one em wide: Hangul, Kana, Han and full-width forms. */
function isWide(code: number): boolean {
  return (
    (code >= 0x1100 && code <= 0x11ff) ||
    (code >= 0x2e80 && code <= 0xd7ff) ||
    (code >= 0xff00 && code <= 0xffef)
  );
}

/** Estimates the width of a string in pixels. */
export function measureText(text: string, style: TextStyle): number {
  const isMono = style.font !== 'ui';
  const scale = !isMono && (style.weight ?? 400) >= 600 ? 1.03 : 1;
  let thousandths = 0;
  // Joined emoji are drawn as one.
  for (const character of text.includes('\u200d') ? text.replace(/\u200d./gsu, '') : text) {
    const code = character.codePointAt(0) ?? FIRST_CODE_POINT;
    if (isWide(code)) thousandths += WIDE_ADVANCE;
    else if (code >= FIRST_EMOJI) thousandths += EMOJI_ADVANCE;
    else if (isMono) thousandths += 600;
    else if (character === '…') thousandths += ELLIPSIS_ADVANCE;
    else thousandths += SANS_ADVANCES[code - FIRST_CODE_POINT] ?? DEFAULT_ADVANCE;
  }
  return (thousandths * scale * style.size) / 1000;
}

/** Returns the first candidate that fits without truncation, or undefined if none does. */
export function findFittingLabel(
  candidates: readonly string[],
  width: number,
  style: TextStyle,
): string | undefined {
  return candidates.find((candidate) => measureText(candidate, style) <= width);
}
