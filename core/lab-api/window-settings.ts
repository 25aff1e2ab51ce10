import { boolean, exactOptional, type InferOutput, object, picklist } from 'valibot';

/** Validates window settings, both as call input and when they are read from disk. */
export const WINDOW_SETTINGS = object({
  theme: exactOptional(picklist(['system', 'dark', 'light'])),
  language: exactOptional(picklist(['en', 'ko'])),
  isTimelineFolded: exactOptional(boolean()),
  isInspectorHidden: exactOptional(boolean()),
});

/** The window settings stored in the data directory. A setting that the user never changed is absent. */
export type WindowSettings = InferOutput<typeof WINDOW_SETTINGS>;
