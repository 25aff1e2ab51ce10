import type { compareEn } from './en.ts';

/** Korean text for the Compare tab. */
export const compareKo: { readonly [Key in keyof typeof compareEn]: string } = {
  'sandbox.tab.compare': '비교',
  'compare.command': '내 레코드로 압축 코덱이나 다른 설정 비교',
  'compare.try': '내 레코드로 해 보기',
  'compare.setting': '비교할 설정',
  'compare.add': '값 추가',
  'compare.remove': '{value} 빼기',
  'compare.records': '프로듀서 {label}',
  'compare.list': '레코드 {count, number}개',
  'compare.file': '{name}의 레코드 {count, number}개',
  'compare.pattern': '패턴으로 만든 레코드',
  'compare.partitions': '파티션 수',
  'compare.rate': '초당 레코드 수',
  'compare.unpaced': '최대한 빨리',
  'compare.invalid.values': '값을 2~{max}개 지정하세요.',
  'compare.invalid.partitions': '파티션 수는 1~{max} 사이로 입력하세요.',
  'compare.invalid.rate': '초당 레코드 수는 {max, number} 이하의 정수로 입력하거나 비워 두세요.',
  'compare.run': '실행',
  'compare.running': '비교하는 중',
  'compare.cancelled': '비교를 취소했습니다.',
  'compare.failed': '비교하지 못했습니다.',
  'compare.empty': '내 레코드에는 어떤 값이 맞을까요?',
  'compare.empty.body':
    '실행하면 같은 레코드를 값마다 보내서 디스크 사용량, 배치 수, 지연 시간을 잽니다. 임시 클러스터를 쓰므로 기존 토픽은 바뀌지 않습니다.',
  'compare.paste': '레코드 붙여넣기',
  'compare.table': '비교 결과',
  'compare.selectColumn': '열을 선택하면 그 열을 막대로 그립니다.',
  'compare.copyMarkdown': 'Markdown으로 복사',
  'compare.copied': 'Markdown을 복사했습니다.',
  'compare.saveCsv': 'CSV로 저장',
};
