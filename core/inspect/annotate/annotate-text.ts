/** The byte rulers of the text files of a log directory: a line is a field. */
import { splitFields } from '#core/protocol/stored/text-files.ts';
import type { Ruler } from './ruler.ts';

type Line = (text: string, index: number, at: number, size: number) => void;

function eachLine(ruler: Ruler, line: Line): void {
  const { buffer } = ruler.reader;
  let i = 0;
  // Latin-1 has one character per byte, so match indexes are byte positions.
  for (const { 0: whole, 1: content = '', index: at } of buffer
    .toString('latin1')
    .matchAll(/([^\r\n]*)\r?\n?/g)) {
    if (whole !== '') line(buffer.toString('utf8', at, at + content.length), i++, at, whole.length);
  }
}

/** A version, a count, then a line for each leader epoch. */
export function annotateLeaderEpochs(ruler: Ruler): void {
  eachLine(ruler, (text, i, at, size) => {
    if (i === 0) ruler.put(at, size, { name: 'version', type: 'text', value: text, say: 'epochs.version' });
    else if (i === 1) ruler.put(at, size, { name: 'count', type: 'text', value: text, say: 'epochs.count' });
    else {
      const [epoch = '', startOffset = ''] = splitFields(text);
      ruler.put(at, size, {
        name: startOffset === '' ? `[${i - 2}]` : `epoch ${epoch}`,
        type: 'text',
        value: startOffset === '' ? text : startOffset,
        say: 'epochs.entry',
        params: { epoch, startOffset },
      });
    }
  });
}

/** A version, a count, then a line for each partition. */
export function annotateOffsetCheckpoint(ruler: Ruler): void {
  eachLine(ruler, (text, i, at, size) => {
    if (i === 0)
      ruler.put(at, size, { name: 'version', type: 'text', value: text, say: 'checkpoint.version' });
    else if (i === 1)
      ruler.put(at, size, { name: 'count', type: 'text', value: text, say: 'checkpoint.count' });
    else {
      const [topic = '', partition = '', offset = ''] = splitFields(text);
      ruler.put(at, size, {
        name: offset === '' ? `[${i - 2}]` : `${topic}-${partition}`,
        type: 'text',
        value: offset === '' ? text : offset,
        say: 'checkpoint.entry',
        params: { topic, partition, offset },
        isDeciding: true,
      });
    }
  });
}

/** The topic's id. */
export function annotatePartitionMetadata(ruler: Ruler): void {
  eachLine(ruler, (text, i, at, size) => {
    const [name = '', value = ''] = text.split(/:\s+/);
    ruler.put(at, size, {
      name,
      type: 'text',
      value,
      say: i === 0 ? 'metadata.version' : 'metadata.topicId',
    });
  });
}

/** `meta.properties`: comments, and names with their values. */
export function annotateProperties(ruler: Ruler): void {
  eachLine(ruler, (text, _, at, size) => {
    if (text.startsWith('#') || !text.includes('=')) {
      ruler.put(at, size, { name: 'comment', type: 'text', value: text, say: 'properties.comment' });
      return;
    }
    const equals = text.indexOf('=');
    ruler.put(at, size, {
      name: text.slice(0, equals),
      type: 'text',
      value: text.slice(equals + 1),
      say: 'properties.entry',
      params: { name: text.slice(0, equals) },
      isDeciding: true,
    });
  });
}

/** `.kafka_cleanshutdown`: that it exists is what counts. */
export function annotateCleanShutdown(ruler: Ruler): void {
  eachLine(ruler, (text, _, at, size) => {
    ruler.put(at, size, { name: 'text', type: 'text', value: text, say: 'cleanShutdown.text' });
  });
}
