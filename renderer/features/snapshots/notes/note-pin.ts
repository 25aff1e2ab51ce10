import type { Note, RecordPin } from '#core/lab-api/views/story-views.ts';

/** The position or record to which a note is pinned. */
export type NotePin = { readonly seq: number } | RecordPin;

/** Returns a key that is equal for two notes with the same pin. */
export function getPinKey(pin: NotePin): string {
  return 'seq' in pin ? String(pin.seq) : `${pin.topic}-${pin.partition}@${pin.offset} ${pin.endSeq}`;
}

/** Returns the notes with `note` added, or in place of the one with the same pin. */
export function putNote(notes: readonly Note[], note: Note): readonly Note[] {
  const index = notes.findIndex((other) => getPinKey(other) === getPinKey(note));
  return index < 0 ? [...notes, note] : notes.map((other, i) => (i === index ? note : other));
}
