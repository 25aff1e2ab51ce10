import { type Message, MessageError } from '#core/base/message.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { LIST_RECORDS_MAX } from './record-list.ts';

/** A line, a JSON value or a row of the user's text. */
export interface SourceItem<Content> {
  /** The line on which it starts, from 1. */
  readonly line: number;
  readonly content: Content;
}

/** Creates the error for a line of the text, counted from 1. */
export function createLineError(line: number, reason: Message): MessageError {
  return new MessageError(recordMessage('records.atLine', { line, reason }));
}

/** The most items that are split off a text. A partition's export can have a marker after every record, and a table has a header. */
const ITEMS_MAX = 2 * LIST_RECORDS_MAX + 1;

/** Rejects an oversized text as soon as that is certain, so that the rest is never parsed. */
export function requireCount(count: number, max = ITEMS_MAX): void {
  if (count > max)
    throw new MessageError(
      recordMessage('records.tooMany', { max: LIST_RECORDS_MAX.toLocaleString('en-US') }),
    );
}

/** Returns a function that gives the line of a position. The positions must not decrease. */
export function createLineCounter(text: string): (position: number) => number {
  let line = 1;
  let lineEnd = text.indexOf('\n');
  return (position) => {
    for (; lineEnd >= 0 && lineEnd < position; line++) lineEnd = text.indexOf('\n', lineEnd + 1);
    return line;
  };
}
