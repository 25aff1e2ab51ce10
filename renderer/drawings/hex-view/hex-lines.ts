/** One byte of the hex pane, precomputed as plain values so that it is cheap to render. */
import type { ByteField } from '#core/inspect/views/byte-views.ts';
import { formatHexByte, formatHexPosition, toPrintableChar } from './hex-view-layout.ts';

export interface HexCell {
  /** Index into the shown bytes. Undefined for padding after the last byte. */
  readonly at: number | undefined;
  readonly hex: string;
  readonly char: string;
  readonly tint: number | undefined;
  /** Space-separated CSS classes. */
  readonly className: string;
  readonly isHighlighted: boolean;
}

export interface HexLine {
  readonly offset: string;
  readonly cells: readonly HexCell[];
}

/** The bytes and highlight state from which lines are computed. */
export interface HexPaneInput {
  readonly data: Uint8Array;
  readonly owners: Int32Array;
  readonly tints: Uint8Array;
  readonly highlighted: number | null;
  readonly highlightedField: ByteField | undefined;
  readonly cursor: number;
  /** File position of the first byte. */
  readonly position: number;
  readonly stopAt: number | null;
  /** Bytes per line. */
  readonly perLine: number;
}

/** The last byte of the first group of eight. */
const GROUP_END = 7;

/** Builds the line with a zero-based row index. */
export function buildHexLine(row: number, input: HexPaneInput): HexLine {
  const { position, perLine } = input;
  const start = row * perLine;
  const cells = Array.from({ length: perLine }, (_, column) => buildHexCell(start + column, column, input));
  return { offset: formatHexPosition(position + start), cells };
}

function buildHexCell(at: number, column: number, input: HexPaneInput): HexCell {
  const { data, owners, tints, highlighted, highlightedField, cursor, stopAt } = input;
  const byte = data[at];
  const gap = column === GROUP_END ? 'gap' : '';
  if (byte === undefined)
    return { at: undefined, hex: '', char: '', tint: undefined, className: gap, isHighlighted: false };
  const owner = owners[at] ?? -1;
  const isCovered =
    highlightedField !== undefined &&
    at >= highlightedField.at &&
    at < highlightedField.at + highlightedField.size;
  const isHighlighted = highlighted !== null && (owner === highlighted || isCovered);
  const classes = [
    gap,
    isHighlighted ? 'on' : '',
    stopAt !== null && at >= stopAt ? 'broken' : '',
    at === stopAt ? 'first' : '',
    at === cursor ? 'cursor' : '',
  ];
  return {
    at,
    hex: formatHexByte(byte),
    char: toPrintableChar(byte),
    tint: tints[owner] || undefined,
    className: classes.filter((name) => name !== '').join(' '),
    isHighlighted,
  };
}
