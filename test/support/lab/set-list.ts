import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { formatListLine } from '#core/lab-api/records/list-setting.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';

const CHUNK_BYTES = 256 * 1024;

/** Makes a call to a lab. */
export type Call = <Name extends CallName>(name: Name, input: InputOf<Name>) => Promise<OutputOf<Name>>;

/** Gives a producer a list as the window does. A text is uploaded as it is. */
export async function setList(
  call: Call,
  processId: string,
  records: readonly ListRecord[] | string,
  { name = 'orders.jsonl', position = 0 } = {},
): Promise<void> {
  const bytes = Buffer.from(typeof records === 'string' ? records : records.map(formatListLine).join(''));
  const { upload } = await call('snapshots.startUpload', { name, sizeBytes: bytes.length });
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    await call('snapshots.uploadChunk', {
      upload,
      position: at,
      base64: bytes.toString('base64', at, at + CHUNK_BYTES),
    });
  await call('producers.setRecords', {
    process: processId,
    records: { upload, name, reading: { form: 'jsonRecords' }, position },
  });
}
