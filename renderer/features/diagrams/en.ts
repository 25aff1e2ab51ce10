/** English text that the diagrams share. */
export const diagramsEn = {
  'diagram.showTable': 'Table',
  'diagram.showDiagram': 'Diagram',
  'keys.diagramTable': 'switch between a diagram and its table',
} as const;
