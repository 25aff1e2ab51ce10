import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { FAULT_RULE, type FaultRule } from '#core/protocol/fault-rule.ts';
import { UsageError } from './command.ts';

/**
 * Reads the JSON array of rules for `broker --faults`.
 * @throws {UsageError} If the file is unreadable or invalid. The message names the rule and the field.
 */
export function readFaultRules(file: string): readonly FaultRule[] {
  const fail = (reason: string) => new UsageError(`--faults ${file}: ${reason}`);
  let json: unknown;
  try {
    // TextDecoder removes the byte order mark that Windows editors write.
    json = JSON.parse(new TextDecoder().decode(readFileSync(file)));
  } catch (error) {
    throw fail((error as Error).message);
  }
  if (!Array.isArray(json)) throw fail('expected a JSON array of rules');
  return json.map((rule, index) => {
    const parsed = v.safeParse(FAULT_RULE, rule);
    if (parsed.success) return parsed.output;
    const problems = parsed.issues.map((issue) =>
      [v.getDotPath(issue) ?? [], issue.message].flat().join(': '),
    );
    throw fail(`rule ${index + 1}: ${problems.join('. ')}`);
  });
}
