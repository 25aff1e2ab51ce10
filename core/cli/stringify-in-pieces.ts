const ITEMS_PER_PIECE = 100;

/** Yields the JSON of plain data in pieces, because the whole can exceed the length of a string. An array's items are not split. */
export function* stringifyInPieces(data: unknown): Generator<string, void> {
  if (typeof data !== 'object' || data === null) yield JSON.stringify(data);
  else if (Array.isArray(data)) {
    yield '[';
    for (let first = 0; first < data.length; first += ITEMS_PER_PIECE)
      yield (first === 0 ? '' : ',') +
        JSON.stringify(data.slice(first, first + ITEMS_PER_PIECE)).slice(1, -1);
    yield ']';
  } else {
    yield '{';
    const fields = Object.entries(data).filter(([, value]) => value !== undefined);
    for (const [index, [name, value]] of fields.entries()) {
      yield `${index === 0 ? '' : ','}${JSON.stringify(name)}:`;
      yield* stringifyInPieces(value);
    }
    yield '}';
  }
}
