/** The limits of a story, in items and characters. */
export const STORY_LIMITS = { steps: 200, notes: 200, title: 200, text: 4_000 } as const;

/** The limit of each list of names in a figure. */
export const FIGURE_NAMES_MAX = 100;
