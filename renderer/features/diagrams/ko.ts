import type { diagramsEn } from './en.ts';

/** Korean text that the diagrams share. */
export const diagramsKo: Record<keyof typeof diagramsEn, string> = {
  'diagram.showTable': '표',
  'diagram.showDiagram': '다이어그램',
  'keys.diagramTable': '다이어그램과 표 전환',
};
