/** Annotates the text files of a log directory for the hex view, one field per line. */
import { splitFields } from '#core/protocol/stored/text-files.ts';
import type { ByteAnnotator } from './byte-annotator.ts';

type LineVisitor = (text: string, index: number, at: number, size: number) => void;

function forEachLine(annotator: ByteAnnotator, visit: LineVisitor): void {
  const { buffer } = annotator.reader;
  let i = 0;
  // Latin-1 has one character per byte, so match indexes are byte positions.
  for (const { 0: rawLine, 1: content = '', index: at } of buffer
    .toString('latin1')
    .matchAll(/([^\r\n]*)\r?\n?/g)) {
    if (rawLine !== '') visit(buffer.toString('utf8', at, at + content.length), i++, at, rawLine.length);
  }
}

/** Annotates `leader-epoch-checkpoint`: a version, a count, then one line per leader epoch. */
export function annotateLeaderEpochs(annotator: ByteAnnotator): void {
  forEachLine(annotator, (text, i, at, size) => {
    if (i === 0)
      annotator.addField(at, size, {
        name: 'version',
        type: 'text',
        value: text,
        description: 'epochs.version',
      });
    else if (i === 1)
      annotator.addField(at, size, { name: 'count', type: 'text', value: text, description: 'epochs.count' });
    else {
      const [epoch = '', startOffset = ''] = splitFields(text);
      annotator.addField(at, size, {
        name: startOffset === '' ? `[${i - 2}]` : `epoch ${epoch}`,
        type: 'text',
        value: startOffset === '' ? text : startOffset,
        description: 'epochs.entry',
        params: { epoch, startOffset },
      });
    }
  });
}

/** Annotates an offset checkpoint: a version, a count, then one line per partition. */
export function annotateOffsetCheckpoint(annotator: ByteAnnotator): void {
  forEachLine(annotator, (text, i, at, size) => {
    if (i === 0)
      annotator.addField(at, size, {
        name: 'version',
        type: 'text',
        value: text,
        description: 'checkpoint.version',
      });
    else if (i === 1)
      annotator.addField(at, size, {
        name: 'count',
        type: 'text',
        value: text,
        description: 'checkpoint.count',
      });
    else {
      const [topic = '', partition = '', offset = ''] = splitFields(text);
      annotator.addField(at, size, {
        name: offset === '' ? `[${i - 2}]` : `${topic}-${partition}`,
        type: 'text',
        value: offset === '' ? text : offset,
        description: 'checkpoint.entry',
        params: { topic, partition, offset },
        isDeciding: true,
      });
    }
  });
}

/** Annotates `partition.metadata`: a version and the topic ID. */
export function annotatePartitionMetadata(annotator: ByteAnnotator): void {
  forEachLine(annotator, (text, i, at, size) => {
    const [name = '', value = ''] = text.split(/:\s+/);
    annotator.addField(at, size, {
      name,
      type: 'text',
      value,
      description: i === 0 ? 'metadata.version' : 'metadata.topicId',
    });
  });
}

/** Annotates the comments and key-value pairs of `meta.properties`. */
export function annotateProperties(annotator: ByteAnnotator): void {
  forEachLine(annotator, (text, _, at, size) => {
    if (text.startsWith('#') || !text.includes('=')) {
      annotator.addField(at, size, {
        name: 'comment',
        type: 'text',
        value: text,
        description: 'properties.comment',
      });
      return;
    }
    const equals = text.indexOf('=');
    annotator.addField(at, size, {
      name: text.slice(0, equals),
      type: 'text',
      value: text.slice(equals + 1),
      description: 'properties.entry',
      params: { name: text.slice(0, equals) },
      isDeciding: true,
    });
  });
}

/** Annotates the clean shutdown marker, `.kafka_cleanshutdown`. */
export function annotateCleanShutdown(annotator: ByteAnnotator): void {
  forEachLine(annotator, (text, _, at, size) => {
    annotator.addField(at, size, {
      name: 'text',
      type: 'text',
      value: text,
      description: 'cleanShutdown.text',
    });
  });
}
