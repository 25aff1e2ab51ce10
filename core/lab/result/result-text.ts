/** The texts of a result, as ICU messages. A result step stores them filled in. */
import { createTextFormatter } from '#core/lab-api/texts/experiment/experiment-text.ts';
import type { Bilingual, ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';

const IS = '{records} {count, plural, one {is} other {are}}{isGone, select, true { {not}} other {}}';
const RECEIVES = '{group} {isGone, select, true {no longer } other {}}receives';
const TIMES = '{times, plural, =0 {more than once} =2 {twice} other {# times}}';
const EACH = '{count, plural, =0 {no record} one {the record once} other {each of # records once}}';

/** A finding is a clause, which can follow a change or stand alone. */
const en = {
  lost: `${IS} lost`,
  endedLate: `${IS} {status} by the late EndTxn of an earlier transaction`,
  receivedTwice: `${RECEIVES} {records} ${TIMES}`,
  storedTwice: `${IS} stored ${TIMES}`,
  abortedReceived: `${RECEIVES} {isNamed, select, true {the aborted {records}} other {{count, plural, one {# aborted record} other {# aborted records}}}}`,
  notReceived: '{group} {isGone, select, true {has received} other {has not received}} {records}',
  outOfOrder: `{isAllGone, select, true {the records are in order} other {${IS} out of order}}`,
  keySplit:
    '{isNamed, select, true {{records} {count, plural, one {is} other {are}}} other {{count, plural, one {# key is} other {# keys are}}}}' +
    '{isGone, select, true { no longer} other {}} in more than one partition',
  waiting: `${IS} waiting behind the last stable offset`,
  notStored:
    '{records} {isGone, select, true {{count, plural, one {reaches} other {reach}} the log} other {{count, plural, one {is} other {are}} not stored}}',
  fenced: '{process} is {isGone, select, true {not } other {}}fenced',
  committed: `${IS} committed`,
  stored: `${IS} stored outside a transaction`,
  received: `${RECEIVES} {records}`,
  aborted: `${IS} aborted`,
  open: `${IS} in an open transaction`,
  placed: `${IS} in another partition`,
  error: '{process} {isGone, select, true {no longer } other {}}gets {error}',
  inTopic: '{clause} in {topic}',
  not: '{isNamed, select, true {not} other {no longer}}',
  count: '{count, plural, one {# record} other {# records}}',

  'once.group': `{group} receives ${EACH}`,
  'once.anyConsumer': `{isStart, select, true {A} other {a}} read_committed consumer would receive ${EACH}`,
  'once.processor': `{group} reads {count, plural, =0 {no record} one {# record} other {# records}}`,
  'once.nothing': '{isStart, select, true {No} other {no}} record is sent',

  'change.setting': '{setting} for {process}',
  'change.unset': 'no {key}',
  'change.count': '{count, number} changes',
  'change.was': '{setting} for {process} (was {was})',
  'change.version': 'TV{value} (was TV{was})',
  'change.wasUnset': 'not set',
  'change.partitions': '{count, plural, one {# partition} other {# partitions}} in {topic}',
  'change.wasCount': '{change} (was {was, number})',
  'change.omitted':
    '{ordinal, plural, =1 {} other {the {ordinal, selectordinal, one {#st} two {#nd} few {#rd} other {#th}} }}“{step}” left out',
  and: '{a} and {b}',
  with: 'With {change}, {clause}.',
  sentence: '{clause}.',
  also: 'Also, {clause}.',
  more: '{count, plural, one {# more finding is} other {# more findings are}} not shown.',
  same: 'the result is the same',
  changes: 'Changed: {changes}.',
  skipped:
    '“{step}”{count, plural, =0 {} one { and # more step} other { and # more steps}} cannot be performed.',
  kindsOnly: 'An auto-send sends other records in each run, so only the kinds of findings are compared.',
  dependsOnTiming: 'This depends on timing: with other random choices, the answer is another.',
  notRepeated: 'The simulation does not repeat the recorded run exactly.',
  bothReplayed: 'Both results are from the simulation.',
  repeated:
    '{hasAutoSends, select, true {Apart from auto-sends, the} other {The}} errors and the numbers of records are the same as in the original run.',
  deviated:
    'This run went differently than {isSimulated, select, true {its simulation, so it is not compared} other {its recording}}.',

  'summary.same': 'The result is the same',
  'summary.timing': '{clause} (depends on timing)',
  'question.own': 'As you ran it',
  'question.ownId': '{process} has its own transactional.id?',
  'question.isolation': '{group} uses {value}?',
  'question.idempotence': '{process} has {isOn, select, true {} other {no }}idempotence?',
  'question.inFlight': '{process} has one request in flight?',
  'question.acks': '{process} uses acks={acks}?',
  'question.version':
    'the cluster uses the {version, select, 1 {older} other {newer}} protocol, TV{version}?',
  'question.kill':
    '{process} is killed at any moment of {ordinal, selectordinal, =1 {a} one {its #st} two {its #nd} few {its #rd} other {its #th}} {isPlain, select, true {Send} other {transaction}}?',
  'question.partitions': '{topic} has {count, number} partitions?',
  'question.other': 'it runs with {change}?',

  'title.control': '{isRepeated, select, true {As you ran it} other {Without the change}}',
  'title.changed': 'With {change}',
  'title.own': 'This run',
  simulated: 'The same broker and client code, with simulated time.',
  omissions: 'Not repeated: {missing}.',
  'omission.external': 'external programs',
  'omission.autoSend': 'the exact moments of auto-sends',
  'omission.earlierData': 'earlier data in the topics',
  'omission.doctor': "Doctor's abort",
  'omission.laterSteps': 'the steps beyond the limit',
  'omission.unexported': 'the steps of unexported topics',
};

/** The keys of the texts. Those of findings are their kinds. */
export type ResultTextKey = keyof typeof en;

const DONE = '{isGone, select, true {되지 않습니다} other {됩니다}}';
const REPEATEDLY = '{isGone, select, true {중복으로} other {{times, plural, =0 {여러 번} other {#번}}}}';
const GETS = '{isGone, select, true {받지 않습니다} other {받습니다}}';
const EXISTS = '{isGone, select, true {있지 않습니다} other {있습니다}}';
const ONCE =
  '{count, plural, =0 {레코드를 받지 않습니다} =1 {레코드 1개를 한 번 받습니다} other {레코드 #개를 한 번씩 받습니다}}';

const ko: Record<ResultTextKey, string> = {
  lost: `{records:이/가} 유실${DONE}`,
  endedLate: `{records:이/가} 이전 트랜잭션의 늦은 EndTxn으로 {status, select, aborted {중단} other {커밋}}${DONE}`,
  receivedTwice: `{group:이/가} {records:을/를} ${REPEATEDLY} ${GETS}`,
  storedTwice: `{records:이/가} ${REPEATEDLY} 저장${DONE}`,
  abortedReceived: `{group:이/가} 중단된 {records:을/를} ${GETS}`,
  notReceived: '{group:이/가} {records:을/를} {isGone, select, true {받았습니다} other {받지 않았습니다}}',
  outOfOrder:
    '{isAllGone, select, true {레코드가 순서대로 저장됩니다} other {{records}의 순서가 {isGone, select, true {바뀌지 않습니다} other {바뀝니다}}}}',
  keySplit: `{isNamed, select, true {{records}} other {{count, number}개의}} 키가 여러 파티션에 저장${DONE}`,
  waiting: '{records:이/가} LSO 뒤에서 {isGone, select, true {기다리지 않습니다} other {기다립니다}}',
  notStored: '{records:이/가} {isGone, select, true {로그에 기록됩니다} other {저장되지 않습니다}}',
  fenced: `{process:이/가} 펜싱${DONE}`,
  committed: `{records:이/가} 커밋${DONE}`,
  stored: `{records:이/가} 트랜잭션 없이 저장${DONE}`,
  received: `{group:이/가} {records:을/를} ${GETS}`,
  aborted: `{records:이/가} 중단${DONE}`,
  open: `{records:이/가} 진행 중인 트랜잭션에 남아 ${EXISTS}`,
  placed: `{records:이/가} 다른 파티션에 저장${DONE}`,
  error: `{process:이/가} {error} 오류를 ${GETS}`,
  inTopic: '{topic}에서 {clause}',
  not: '',
  count: '레코드 {count, number}개',

  'once.group': `{group:이/가} ${ONCE}`,
  'once.anyConsumer': `read_committed 컨슈머가 읽는다면 ${ONCE}`,
  'once.processor':
    '{group:이/가} {count, plural, =0 {레코드를 읽지 않습니다} other {레코드 #개를 읽습니다}}',
  'once.nothing': '전송한 레코드가 없습니다',

  'change.setting': '{process}의 {setting}',
  'change.unset': '{key} 미설정',
  'change.count': '{count, number}가지 변경',
  'change.was': '{process}의 {setting}(원래 값: {was})',
  'change.version': 'TV{value}(원래 값: TV{was})',
  'change.wasUnset': '미설정',
  'change.partitions': '{topic}의 파티션 {count, number}개',
  'change.wasCount': '{change}(원래 값: {was, number}개)',
  'change.omitted': '{ordinal, plural, =1 {} other {#번째 }}“{step}” 생략',
  and: '{a}, {b}',
  with: '{change} 적용 시 {clause}.',
  sentence: '{clause}.',
  also: '또한 {clause}.',
  more: '그 밖의 {count, number}가지는 표시하지 않습니다.',
  same: '결과가 같습니다',
  changes: '변경: {changes}.',
  skipped: '“{step}” {count, plural, =0 {단계는} other {외 #개 단계는}} 실행할 수 없습니다.',
  kindsOnly: '자동 전송한 레코드가 실행마다 달라 결과의 종류만 비교합니다.',
  dependsOnTiming: '타이밍에 따라 달라지는 결과입니다. 난수를 바꾸면 답이 달라집니다.',
  notRepeated: '시뮬레이션이 기록된 실행을 그대로 재현하지 못합니다.',
  bothReplayed: '두 결과 모두 시뮬레이션의 결과입니다.',
  repeated:
    '{hasAutoSends, select, true {자동 전송을 제외하면 } other {}}오류와 레코드 수가 원래 실행과 같습니다.',
  deviated:
    '이번 실행은 {isSimulated, select, true {시뮬레이션과 다르게 진행되어 비교하지 않습니다} other {기록과 다르게 진행되었습니다}}.',

  'summary.same': '결과가 같습니다',
  'summary.timing': '{clause}(타이밍에 따라 다름)',
  'question.own': '실행한 그대로',
  'question.ownId': '{process:이/가} 다른 transactional.id를 쓴다면?',
  'question.isolation': '{group:이/가} {value}로 읽는다면?',
  'question.idempotence': '{process}의 멱등성을 {isOn, select, true {켠다면} other {끈다면}}?',
  'question.inFlight': '{process:이/가} 요청을 한 번에 하나만 보낸다면?',
  'question.acks': '{process:이/가} acks={acks}로 보낸다면?',
  'question.version': '클러스터가 {version, select, 1 {이전} other {새}} 프로토콜(TV{version})을 쓴다면?',
  'question.kill':
    '{process:이/가} {ordinal, plural, =1 {} other {#번째 }}{isPlain, select, true {전송} other {트랜잭션}} 도중 아무 때나 강제 종료된다면?',
  'question.partitions': '{topic}의 파티션이 {count, number}개라면?',
  'question.other': '{change} 적용 시에는?',

  'title.control': '{isRepeated, select, true {원래 설정} other {변경하지 않았을 때}}',
  'title.changed': '{change} 적용',
  'title.own': '이번 실행',
  simulated: '같은 브로커와 클라이언트 코드를 시뮬레이션 시간으로 실행했습니다.',
  omissions: '반복하지 않은 것: {missing}.',
  'omission.external': '외부 프로그램',
  'omission.autoSend': '자동 전송의 정확한 시점',
  'omission.earlierData': '토픽에 있던 이전 데이터',
  'omission.doctor': '진단 화면에서 한 중단',
  'omission.laterSteps': '제한을 넘은 단계',
  'omission.unexported': '내보내지 않은 토픽의 단계',
};

/** Returns a value in each language. */
export function inBoth<T>(write: (language: ScenarioLanguage) => T): Bilingual<T> {
  return { en: write('en'), ko: write('ko') };
}

/** Formats one of the texts. */
export const formatResultText = createTextFormatter({ en, ko });
