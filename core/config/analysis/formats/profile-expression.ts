/** Bounds the recursion. Real expressions have a few names. */
const TOKENS_MAX = 500;
const TOKEN = /[!&|()]|[^!&|()]+/g;

/**
 * Evaluates a Spring profile expression such as `prod & !(eu | us)`. Returns null if it is malformed, which includes
 * mixing `&` and `|` without parentheses.
 * @see Spring's `Profiles.of`
 */
export function matchProfileExpression(expression: string, active: ReadonlySet<string>): boolean | null {
  const tokens = (expression.match(TOKEN) ?? []).map((token) => token.trim()).filter(Boolean);
  if (tokens.length > TOKENS_MAX) return null;
  let isMalformed = false;
  const readOperand = (): boolean => {
    const token = tokens.shift();
    if (token === '!') return !readOperand();
    if (token === '(') return readUntil(')');
    if (token === undefined || '&|)'.includes(token)) isMalformed = true;
    return active.has(token ?? '');
  };
  const readUntil = (end: string | undefined): boolean => {
    const operands = [readOperand()];
    const operator = tokens[0] === '&' ? '&' : '|';
    while (tokens[0] === operator) {
      tokens.shift();
      operands.push(readOperand());
    }
    if (tokens.shift() !== end) isMalformed = true;
    return operator === '&' ? operands.every(Boolean) : operands.some(Boolean);
  };
  const matches = readUntil(undefined);
  return isMalformed ? null : matches;
}
