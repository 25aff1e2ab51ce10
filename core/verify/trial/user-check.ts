import { isUtf8 } from '#core/base/utf8.ts';
import type { RecordLocation } from '#core/lab-api/views/verify-views.ts';
import type { Trial } from './trial.ts';

/**
 * Gives the committed input and output to the user's check as JSON lines. Returns the check's first line if it rejects them, and
 * null if it accepts them or there is no check.
 */
export async function runUserCheck({ context, topics }: Trial): Promise<string | null> {
  if (context.checkCommand === undefined) return null;
  return context.host.runCheck(context.checkCommand, {
    input: topics.inputs
      .filter(({ isAborted }) => !isAborted)
      .map(formatLine)
      .join(''),
    output: topics.output.map(formatLine).join(''),
  });
}

type Data = Buffer | string | null;

function formatLine({
  topic,
  partition,
  offset,
  key,
  value,
}: RecordLocation & { readonly key: Data; readonly value: Data }): string {
  return `${JSON.stringify({ topic, partition, offset, key: encode(key), value: encode(value) })}\n`;
}

function encode(data: Data): string | { base64: string } | null {
  if (data === null) return null;
  const bytes = typeof data === 'string' ? Buffer.from(data, 'latin1') : data;
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') };
}
