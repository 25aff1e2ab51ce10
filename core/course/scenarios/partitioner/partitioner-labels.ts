/** The chart labels of the compared partitioners, in each language. */
export const PARTITIONER_LABELS = {
  en: { roundRobin: 'Round robin', sticky: 'Sticky 2.4 (emulated)', builtIn: 'Sticky 3.3+' },
  ko: { roundRobin: '라운드 로빈', sticky: '스티키 2.4(에뮬레이션)', builtIn: '스티키 3.3+' },
};
