/** Embeds the subsets of the bundled fonts that an image uses. */
import { describeFontFile, type FontFile } from '../../../fonts.ts';
import type { StyledText } from './svg-document.ts';

/** The fonts as data URLs. They are modules, because the page's Content Security Policy forbids `fetch`. */
const LOADERS = import.meta.glob<string>(
  [
    '../../../../node_modules/@fontsource/ibm-plex-sans/files/ibm-plex-sans-latin-{400,500,600}-normal.woff2',
    '../../../../node_modules/@fontsource/ibm-plex-mono/files/ibm-plex-mono-latin-{400,500,600}-normal.woff2',
    '../../../../node_modules/@fontsource/ibm-plex-sans-kr/files/ibm-plex-sans-kr-[0-9]*-{400,600}-normal.woff2',
  ],
  { query: '?inline', import: 'default' },
);

/** Returns the `@font-face` rules that the texts need. */
export async function embedFonts(texts: readonly StyledText[]): Promise<string> {
  const rules = Object.entries(LOADERS).map(async ([path, load]) => {
    const font = describeFontFile(path);
    if (font === undefined || !isUsed(font, texts)) return '';
    const { family, weight, unicodeRange } = font;
    return `@font-face{font-family:'${family}';font-weight:${weight};unicode-range:${unicodeRange};src:url(${await load()})}\n`;
  });
  return (await Promise.all(rules)).join('');
}

function isUsed({ family, weight, unicodeRange }: FontFile, texts: readonly StyledText[]): boolean {
  const covered = new RegExp(
    `[${unicodeRange.replace(/(?:U\+)?([\da-f]+),?\s*/gi, (_, hex) => `\\u{${hex}}`)}]`,
    'u',
  );
  return texts.some(({ text, families, weight: wanted }) => {
    const index = families.indexOf(`"${family}"`);
    if (index === 0) return Math.min(wanted, 600) === Number(weight) && covered.test(text);
    // The Korean font follows the Latin one, which has all of ASCII. It has no medium weight.
    return index > 0 && (wanted > 500 ? '600' : '400') === weight && covered.test(text.replace(/[ -~]/g, ''));
  });
}
