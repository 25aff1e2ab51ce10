import { exactOptional, type InferOutput, maxLength, object, picklist, pipe, string } from 'valibot';

const AREA_LENGTH_MAX = 64;
const PATH_LENGTH_MAX = 32_767;

/** Validates window settings, both as call input and when they are read from disk. */
export const WINDOW_SETTINGS = object({
  theme: exactOptional(picklist(['system', 'dark', 'light'])),
  language: exactOptional(picklist(['en', 'ko'])),
  /** The area that a new window opens. Any ID is valid, because other versions have other areas. */
  area: exactOptional(pipe(string(), maxLength(AREA_LENGTH_MAX))),
  /** The folder in which the course's example projects were last saved. */
  exampleFolder: exactOptional(pipe(string(), maxLength(PATH_LENGTH_MAX))),
});

/** The window settings stored in the data directory. A setting that the user never changed is absent. */
export type WindowSettings = InferOutput<typeof WINDOW_SETTINGS>;
