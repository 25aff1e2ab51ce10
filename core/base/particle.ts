/**
 * Selects Korean particles, which depend on the final sound of the preceding word. Digits are read in Korean (3 is 삼).
 * The Latin letters l, m and n and a lone R count as final consonants, and so do the endings of shop (숍), app (앱) and billing (빌링).
 */

/** How a word ends: without a final consonant, with ㄹ, or with another one. */
type Ending = 'open' | 'rieul' | 'closed';

const HANGUL_FIRST = 0xac00;
const HANGUL_LAST = 0xd7a3;
const FINAL_CONSONANT_COUNT = 28;
const RIEUL_INDEX = 8;

/** Endings of the digits 0 to 9: 영 일 이 삼 사 오 육 칠 팔 구. */
const DIGIT_ENDINGS: readonly Ending[] = [
  'closed',
  'rieul',
  'open',
  'closed',
  'open',
  'open',
  'closed',
  'rieul',
  'rieul',
  'open',
];

function classifyEnding(word: string): Ending {
  const trimmed = word.replace(/[^\p{L}\p{N}]+$/u, '');
  const last = trimmed.slice(-1).toLowerCase();
  const code = last.charCodeAt(0);
  if (code >= HANGUL_FIRST && code <= HANGUL_LAST) {
    const final = (code - HANGUL_FIRST) % FINAL_CONSONANT_COUNT;
    if (final === 0) return 'open';
    return final === RIEUL_INDEX ? 'rieul' : 'closed';
  }
  if (last >= '0' && last <= '9') return DIGIT_ENDINGS[Number(last)] ?? 'open';
  if (last === 'l' || /\bR$/.test(trimmed)) return 'rieul';
  if (last === 'm' || last === 'n' || /([aeiou]pp?|ng)$/.test(trimmed)) return 'closed';
  return 'open';
}

/**
 * Returns the particle for a word from a pair such as `은/는` or `이/가`: the first after a final consonant, otherwise the
 * second. `으로/로` also takes the second after ㄹ.
 */
export function selectParticle(word: string, pair: string): string {
  const [afterConsonant = '', afterVowel = ''] = pair.split('/');
  const ending = classifyEnding(word);
  if (ending === 'open') return afterVowel;
  return ending === 'rieul' && afterVowel === '로' ? afterVowel : afterConsonant;
}
