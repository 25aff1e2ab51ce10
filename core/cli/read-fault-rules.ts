import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import * as v from 'valibot';
import { describeDiskError } from '#core/base/disk-error.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import { type FaultRule, FILE_FAULT_RULE } from '#core/protocol/fault-rule.ts';
import { UsageError } from './command.ts';

const FILE_BYTES_MAX = 1024 * 1024;

/**
 * Reads the JSON array of rules for `broker --faults`.
 * @throws {UsageError} If the file is unreadable, too large or invalid. The message names the rule and the field.
 */
export async function readFaultRules(file: string): Promise<readonly FaultRule[]> {
  const fail = (reason: string) => new UsageError(`--faults ${file}: ${reason}`);
  let json: unknown;
  try {
    // The read itself is limited, because the file can be a pipe, which has no size. `end` is inclusive.
    const bytes = await buffer(createReadStream(file, { end: FILE_BYTES_MAX }));
    if (bytes.length > FILE_BYTES_MAX)
      throw new Error('the file is larger than 1 MiB; pass a JSON array of rules');
    json = JSON.parse(decodeUserText(bytes, file));
  } catch (error) {
    throw fail(describeDiskError(error as Error).text);
  }
  if (!Array.isArray(json)) throw fail('expected a JSON array of rules');
  return json.map((rule, index) => {
    const parsed = v.safeParse(FILE_FAULT_RULE, rule);
    if (parsed.success) return parsed.output;
    const problems = parsed.issues.map((issue) =>
      [v.getDotPath(issue) ?? [], issue.message].flat().join(': '),
    );
    throw fail(`rule ${index + 1}: ${problems.join('. ')}`);
  });
}
