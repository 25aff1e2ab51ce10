/** English text for saving diagrams as images. */
export const imagesEn = {
  'image.menu': 'Copy or save as image',
  'image.copyPng': 'Copy as PNG',
  'image.saveSvg': 'Save as SVG',
  'image.copyMermaid': 'Copy as Mermaid',
  'image.copied': 'The image was copied.',
  'image.mermaidCopied': 'The Mermaid text was copied.',
  'image.copyFailed': 'The clipboard could not be written. Allow clipboard access, or save as SVG.',
  'image.saveFailed': 'The image could not be saved. Try again, or choose another folder.',
} as const;
