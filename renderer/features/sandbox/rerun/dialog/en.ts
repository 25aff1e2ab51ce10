/** English text of the Run again dialog. */
export const rerunDialogEn = {
  'rerunDialog.action': 'Run again',
} as const;
