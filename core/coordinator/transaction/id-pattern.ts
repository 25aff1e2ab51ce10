/**
 * Client-supplied patterns: the transactional ID filter of ListTransactions and regex subscriptions.
 * Kafka uses RE2/J, which matches in linear time, so a pattern cannot stall the broker by backtracking.
 */
import { RE2JS, RE2JSSyntaxException } from 're2js';

/** Returns RE2/J's description of the syntax error in a pattern, or undefined if the pattern is valid. */
export function findPatternError(pattern: string): string | undefined {
  const compiled = compile(pattern);
  if (compiled instanceof RE2JS) return undefined;
  const description = compiled.getDescription();
  // RE2/J has no dedicated message for an unmatched closing parenthesis.
  return description === 'unexpected )' ? 'regexp/syntax: internal error' : description;
}

/** Returns a predicate that matches whole names, or undefined if the pattern is invalid. The empty pattern matches every name. */
export function compilePattern(pattern: string): ((name: string) => boolean) | undefined {
  if (pattern === '') return () => true;
  const compiled = compile(pattern);
  return compiled instanceof RE2JS ? (name) => compiled.matches(name) : undefined;
}

function compile(pattern: string): RE2JS | RE2JSSyntaxException {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    if (error instanceof RE2JSSyntaxException) return error;
    throw error;
  }
}
