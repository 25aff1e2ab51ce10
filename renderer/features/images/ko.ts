import type { imagesEn } from './en.ts';

/** Korean text for saving diagrams as images. */
export const imagesKo: { readonly [Key in keyof typeof imagesEn]: string } = {
  'image.menu': '이미지로 복사 또는 저장',
  'image.copyPng': 'PNG로 복사',
  'image.saveSvg': 'SVG로 저장',
  'image.copyMermaid': 'Mermaid로 복사',
  'image.copied': '이미지를 복사했습니다.',
  'image.mermaidCopied': 'Mermaid 텍스트를 복사했습니다.',
  'image.copyFailed': '클립보드에 복사하지 못했습니다. 클립보드 접근을 허용하거나 SVG로 저장하세요.',
  'image.saveFailed': '이미지를 저장하지 못했습니다. 다시 시도하거나 다른 폴더를 선택하세요.',
};
