import { MessageError } from '#core/base/message.ts';
import { isUtf8 } from '#core/base/utf8.ts';
import { LINE_CHARACTERS_MAX } from '#core/lab/clients/producers/launcher.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { RecordLocation } from '#core/lab-api/views/verify-views.ts';
import { toInputUuid } from '../workload.ts';
import type { Trial } from './trial.ts';

/**
 * Gives the accepted input and the committed output to the user's check as JSON lines. Returns the check's first line if it rejects
 * them, and null if it accepts them or there is no check.
 * @throws {MessageError} If it does neither.
 */
export async function runUserCheck(trial: Trial): Promise<string | null> {
  const { context, directory, commands, current } = trial;
  if (context.commands.check === undefined) return null;
  const { inputs, output, deadLetters } = trial.observation;
  const sendsWords = context.commands.send?.includes('{id}');
  const files = {
    [`${directory}/input.jsonl`]: inputs
      .filter(({ outcome }) => outcome === 'accepted')
      .map(({ id, record }) => formatLine(record ?? { key: null, value: sendsWords ? id : toInputUuid(id) })),
    [`${directory}/output.jsonl`]: [...output, ...deadLetters].map((record) =>
      formatLine(record.isTombstone ? { ...record, value: null } : record),
    ),
  };
  for (const [path, lines] of Object.entries(files)) context.host.platform.disk.replace(path, lines.join(''));
  const { exitCode, stdout, stderr, failure } = await commands.run(
    'check',
    current.placeholders,
    Object.keys(files),
  );
  if (failure === undefined) return null;
  if (exitCode === 1) return (stdout[0] ?? stderr[0] ?? '').slice(0, LINE_CHARACTERS_MAX);
  throw new MessageError(verifyMessage('verify.error.check', { reason: failure }));
}

type Data = Buffer | string | null;

function formatLine({
  topic,
  partition,
  offset,
  key,
  value,
}: Partial<RecordLocation> & { readonly key: Data; readonly value: Data }): string {
  return `${JSON.stringify({ topic, partition, offset, key: encode(key), value: encode(value) })}\n`;
}

function encode(data: Data): string | { base64: string } | null {
  if (data === null) return null;
  const bytes = typeof data === 'string' ? Buffer.from(data, 'latin1') : data;
  return isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') };
}
