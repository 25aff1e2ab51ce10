/** English text of the bar that plays an experiment. */
export const rerunBarEn = {} as const;
