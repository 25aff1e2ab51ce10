/** Annotates the text files of a log directory for the hex view, one field per line. */
import { splitFields } from '#core/protocol/stored/text-files.ts';
import type { ByteAnnotator, FieldInfo } from './byte-annotator.ts';

type DescribeLine = (text: string, index: number) => Omit<FieldInfo, 'type'>;

/** The lines that precede a checkpoint's entries. */
const CHECKPOINT_HEADER = ['version', 'count'] as const;

const LINE_FORMATS = {
  'leader-epoch-checkpoint': (text, i) => {
    const name = CHECKPOINT_HEADER[i];
    if (name !== undefined) return { name, value: text, description: `epochs.${name}` };
    const [epoch = '', startOffset = ''] = splitFields(text);
    return {
      name: startOffset === '' ? `[${i - 2}]` : `epoch ${epoch}`,
      value: startOffset === '' ? text : startOffset,
      description: 'epochs.entry',
      params: { epoch, startOffset },
    };
  },
  'offset-checkpoint': (text, i) => {
    const name = CHECKPOINT_HEADER[i];
    if (name !== undefined) return { name, value: text, description: `checkpoint.${name}` };
    const [topic = '', partition = '', offset = ''] = splitFields(text);
    return {
      name: offset === '' ? `[${i - 2}]` : `${topic}-${partition}`,
      value: offset === '' ? text : offset,
      description: 'checkpoint.entry',
      params: { topic, partition, offset },
      isDeciding: true,
    };
  },
  'partition-metadata': (text, i) => {
    const [name = '', value = ''] = text.split(/:\s+/);
    return { name, value, description: i === 0 ? 'metadata.version' : 'metadata.topicId' };
  },
  'meta-properties': (text) => {
    const equals = text.indexOf('=');
    if (text.startsWith('#') || equals < 0)
      return { name: 'comment', value: text, description: 'properties.comment' };
    const name = text.slice(0, equals);
    const value = text.slice(equals + 1);
    return { name, value, description: 'properties.entry', params: { name }, isDeciding: true };
  },
  'clean-shutdown': (text) => ({ name: 'text', value: text, description: 'cleanShutdown.text' }),
} satisfies Record<string, DescribeLine>;

/** Adds a field for each line of a text file. */
export function annotateLines(annotator: ByteAnnotator, kind: keyof typeof LINE_FORMATS): void {
  const { buffer } = annotator.reader;
  // Latin-1 has one character per byte, so match indexes are byte positions.
  const lines = buffer.toString('latin1').matchAll(/([^\r\n]*)\r?\n?/g);
  let i = 0;
  for (const { 0: line, 1: content = '', index: at } of lines) {
    if (line === '') continue;
    const text = buffer.toString('utf8', at, at + content.length);
    annotator.addField(at, line.length, { type: 'text', ...LINE_FORMATS[kind](text, i++) });
  }
}
