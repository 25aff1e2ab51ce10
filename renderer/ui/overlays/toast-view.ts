import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { MessageKey } from '../../i18n/en.ts';

/** The content of a toast. Not for errors that require a decision from the user. */
export interface ToastView {
  readonly id: string;
  readonly glyph: GlyphName;
  readonly title: string;
  /** Localised replacement for `title`. */
  readonly titleKey?: MessageKey;
  /** Localised replacement for `title` and `text`. */
  readonly failure?: Pick<LabFailure, 'localizable'>;
  readonly text?: string | undefined;
}
