import type { rerunDialogEn } from './en.ts';

/** Korean text of the Run again dialog. */
export const rerunDialogKo: Record<keyof typeof rerunDialogEn, string> = {
  'rerunDialog.action': '다시 실행',
};
