import type { OffsetCounts, OffsetGapCause } from '#core/inspect/views/summary-views.ts';
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';

/** A category of offsets in the offset summary. */
export type OffsetKind = keyof OffsetCounts;

interface OffsetKindStyle {
  readonly glyph: GlyphName;
  /** Token of the part's colour, without `--`. */
  readonly colour: string;
  /** Adds hatching, so that colour is not the only cue. */
  readonly isHatched: boolean;
}

/** Styles in display order: delivered offsets, then open ones, then those never delivered. */
export const OFFSET_KINDS: { readonly [K in OffsetKind]: OffsetKindStyle } = {
  plain: { glyph: 'plain', colour: 'status-plain', isHatched: false },
  committed: { glyph: 'committed', colour: 'status-committed', isHatched: false },
  open: { glyph: 'open', colour: 'status-open', isHatched: false },
  aborted: { glyph: 'aborted', colour: 'status-aborted', isHatched: true },
  commitMarkers: { glyph: 'marker-commit', colour: 'brand', isHatched: false },
  abortMarkers: { glyph: 'marker-abort', colour: 'brand-dim', isHatched: true },
  otherControl: { glyph: 'gap', colour: 'text-3', isHatched: false },
  compacted: { glyph: 'gap', colour: 'line-control', isHatched: true },
  compactedAborted: { glyph: 'gap', colour: 'status-aborted', isHatched: true },
  compactedMarkers: { glyph: 'gap', colour: 'brand-dim', isHatched: true },
  deleted: { glyph: 'gap', colour: 'line-strong', isHatched: true },
  corrupt: { glyph: 'fails', colour: 'status-aborted', isHatched: true },
  missing: { glyph: 'fails', colour: 'status-rejected', isHatched: true },
};

export interface OffsetKindCount {
  readonly kind: OffsetKind;
  readonly count: number;
  readonly style: OffsetKindStyle;
}

/** Returns the kinds with a non-zero count, in display order. */
export function listOffsetKinds(counts: OffsetCounts): readonly OffsetKindCount[] {
  return (Object.keys(OFFSET_KINDS) as OffsetKind[])
    .map((kind) => ({ kind, count: counts[kind], style: OFFSET_KINDS[kind] }))
    .filter(({ count }) => count > 0);
}

/** The glyph for each cause of an offset gap. */
export const GAP_GLYPHS: { readonly [C in OffsetGapCause]: GlyphName } = {
  'commit-marker': 'marker-commit',
  'abort-marker': 'marker-abort',
  'other-control': 'gap',
  compacted: 'gap',
  'compacted-aborted': 'gap',
  'compacted-marker': 'gap',
  deleted: 'gap',
  corrupt: 'fails',
  missing: 'fails',
};
