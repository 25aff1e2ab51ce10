import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C03: {
      statement: 'Adding partitions changes the mapping from keys to partitions, so avoid it.',
      short: 'Adding partitions remaps keys',
      note: 'Existing records do not move. Going from 3 to 5 partitions remaps about 80 % of keys, and those keys lose their ordering.',
    },
  },
  title: 'Adding partitions to a topic',
  intro: 'The same 1,000 keys are sent before and after a topic grows from 3 to 5 partitions.',
  result: 'Adding partitions moved {moved} of 1,000 keys.',
  cause:
    'The partition is now the hash modulo 5, not 3. Old records stay where they are, so a moved key loses its ordering.',
  keywords: ['increase partitions', 'repartition', 'hash table', 'ordering'],
  panels: {
    before: { title: 'Before', subtitle: '1,000 keys, 3 partitions' },
    after: { title: 'After', subtitle: '1,000 keys, 5 partitions' },
    three: { title: '3 partitions', subtitle: 'five keys' },
    five: { title: '5 partitions', subtitle: 'the same five keys' },
  },
  parameters: { partitions: 'New partition count' },
  observation: 'Adding partitions moved {moved} of 1,000 keys.',
  stepLabels: { before: '1,000 keys', add: 'Add partitions', after: 'Same keys again', example: 'Five keys' },
  steps: {
    before: 'A producer sends 1,000 keys to 3 partitions.',
    add: 'The topic grows from 3 to 5 partitions.',
    after: 'The same keys are sent again, and {moved} change partition.',
    example: 'Follow five keys: the same hashes give different remainders.',
  },
  checks: {
    count: 'Partition count',
    records: 'Records stored',
    moved: 'Keys that changed partition',
    order: "Offset of a remapped key's newer record, compared with its older record",
  },
  question: {
    prompt: 'How many of the 1,000 keys now map to a different partition?',
    options: {
      none: { label: 'None', reason: 'The partition is now the hash modulo 5 instead of modulo 3.' },
      some: {
        label: 'About 400',
        reason: 'About 400 go to the new partitions, but keys also move between the old ones.',
      },
      most: {
        label: 'About 800',
        reason:
          'A key stays only if its hash modulo 3 equals its hash modulo 5, which is true for 20 % of keys.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C03: {
      statement: '파티션을 늘리면 키와 파티션의 매핑이 바뀌므로 피하는 것이 좋습니다.',
      short: '파티션을 늘리면 키 매핑이 바뀜',
      note: '기존 레코드는 옮겨지지 않습니다. 3개에서 5개로 늘리면 키의 약 80 %가 다른 파티션으로 가며, 그 키들의 순서는 보장되지 않습니다.',
    },
  },
  title: '토픽의 파티션 늘리기',
  intro: '파티션을 3개에서 5개로 늘리기 전과 후에 같은 키 1,000개를 보냅니다.',
  result: '파티션을 늘리자 키 1,000개 중 {moved}개의 파티션이 바뀌었습니다.',
  cause:
    '해시를 3이 아닌 5로 나누기 때문입니다. 기존 레코드는 그대로 남으므로 옮겨 간 키는 순서가 보장되지 않습니다.',
  keywords: ['파티션 증가', '파티션 추가', '파티션 수 변경', '해시 테이블', '메시지 키'],
  panels: {
    before: { title: '늘리기 전', subtitle: '키 1,000개, 파티션 3개' },
    after: { title: '늘린 후', subtitle: '키 1,000개, 파티션 5개' },
    three: { title: '파티션 3개', subtitle: '키 5개' },
    five: { title: '파티션 5개', subtitle: '같은 키 5개' },
  },
  parameters: { partitions: '늘린 뒤의 파티션 수' },
  observation: '키 1,000개 중 {moved}개의 파티션이 바뀌었습니다.',
  stepLabels: { before: '키 1,000개', add: '파티션 추가', after: '같은 키 반복', example: '키 5개' },
  steps: {
    before: '키 1,000개를 파티션 3개에 보냅니다.',
    add: '토픽의 파티션을 3개에서 5개로 늘립니다.',
    after: '같은 키를 다시 보내면 {moved}개가 다른 파티션으로 갑니다.',
    example: '키 5개를 따라가 보세요. 해시는 같아도 나머지가 달라집니다.',
  },
  checks: {
    count: '파티션 수',
    records: '저장된 레코드 수',
    moved: '파티션이 바뀐 키의 수',
    order: '파티션이 바뀐 키의 나중 레코드 오프셋(이전 레코드와 비교)',
  },
  question: {
    prompt: '키 1,000개 중 몇 개가 다른 파티션으로 갈까요?',
    options: {
      none: { label: '하나도 없음', reason: '이제 해시를 3이 아닌 5로 나눈 나머지가 파티션이 됩니다.' },
      some: {
        label: '약 400개',
        reason: '약 400개는 새 파티션으로 가고, 기존 파티션 사이에서도 키가 이동합니다.',
      },
      most: { label: '약 800개', reason: '해시를 3과 5로 나눈 나머지가 같은 20 %의 키만 그대로 남습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
