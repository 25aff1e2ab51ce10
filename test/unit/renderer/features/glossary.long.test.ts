import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';
import { COORDINATOR_STATES } from '#core/lab/backends/embedded/coordinator-states.ts';
import { createConfigCalls } from '#core/lab/calls/config-calls.ts';
import { APIS } from '#core/protocol/api-registry.ts';
import {
  findNamed,
  listDefinitions,
  searchDefinitions,
} from '../../../../renderer/features/glossary/definitions.ts';
import {
  indexLesson,
  indexStatements,
  searchLessons,
  searchStatements,
} from '../../../../renderer/features/glossary/lesson-search.ts';
import { SETTINGS_KO } from '../../../../renderer/features/glossary/settings-ko.ts';
import { searchTexts } from '../../../../renderer/features/glossary/text-search.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';

const reference = await createConfigCalls(COORDINATOR_STATES)['config.reference'](null);
const en = listDefinitions(
  reference,
  createTranslator(() => 'en'),
);
const ko = listDefinitions(
  reference,
  createTranslator(() => 'ko'),
);
const statements = indexStatements(COURSE_TEXT);
const lessons = LESSONS.map((lesson) => indexLesson(lesson, statements));
const findLessonIds = (query: string) => searchLessons(lessons, en, query).map(({ id }) => id);

test('defines PrepareCommit by its meaning', () => {
  for (const definitions of [en, ko])
    expect(definitions.find(({ name }) => name === 'PrepareCommit')?.meaning).toMatch(
      /COMMIT .+\. .*Ongoing/,
    );
});

test.each([
  ['segment', 'segment'],
  ['Segments', 'segment'],
  ['lag', 'lag'],
  ['브로커', 'broker'],
  ['토픽', 'topic'],
  ['프로듀서', 'producer'],
  ['컨슈머', 'consumer'],
  ['EOS', 'exactlyOnce'],
  ['accumulator', 'accumulator'],
  ['DescribeProducersRequest', 'DescribeProducers'],
  ['PREPARE_EPOCH_FENCE', 'transaction PrepareEpochFence'],
  ['CompletingRebalance', 'group CompletingRebalance'],
  ['TID', 'transactionalId'],
  ['ProducerConfig.ACKS_CONFIG', 'acks'],
  ['segment.ms', 'segment.ms'],
  [
    'Invalid transition attempted from state IN_TRANSACTION to state IN_TRANSACTION',
    'transaction-in-progress',
  ],
  ['TimeoutException: Topic orders not present in metadata after 60000 ms.', 'metadata-timeout'],
  ['리밸런싱', 'rebalance'],
  ['리밸런스가 뭔가요?', 'rebalance'],
  ['group fencing', 'groupFencing'],
  ['max.poll.interval.ms', 'maxPollInterval'],
  ['enable.auto.commit', 'autoCommit'],
  ['spring.kafka.consumer.enable-auto-commit=false', 'autoCommit'],
  ['자동커밋', 'autoCommit'],
  ['dead letter', 'deadLetter'],
  ['DLT', 'deadLetter'],
  ['데드 레터', 'deadLetter'],
  ['poison pill', 'poisonPill'],
  ['아웃박스', 'outbox'],
  ['max.in.fl', 'max.in.flight.requests.per.connection'],
  ['OutOfOrderSequenceException', 'OUT_OF_ORDER_SEQUENCE_NUMBER'],
  ['producerfenced', 'PRODUCER_FENCED'],
  [
    'org.apache.kafka.clients.consumer.CommitFailedException',
    'org.apache.kafka.clients.consumer.CommitFailedException',
  ],
  ['TimeoutException', 'org.apache.kafka.common.errors.TimeoutException'],
  [
    'Caused by: org.apache.kafka.common.errors.ProducerFencedException: There is a newer producer with the same transactional.id',
    'PRODUCER_FENCED',
  ],
])('a search for "%s" defines %s first, in either language', (query, id) => {
  expect([en, ko].map((definitions) => searchDefinitions(definitions, query)[0]?.id)).toEqual([id, id]);
  expect(searchDefinitions(ko, query)[0]?.meaning).toMatch(/[가-힣]/);
});

test.each([
  ['적어도 한번', 'duplicates'],
  ['LSO', 'read-committed'],
  ['at-least-once semantics', 'duplicates'],
  ['C39', 'zombie-producer'],
  ['linger.ms', 'linger-time'],
  ['what is sticky?', 'keyless-records'],
  ['segment', 'segments-and-indexes'],
  ['리밸런싱', 'consumer-groups'],
  ['outbox', 'kafka-and-database'],
  ['enable.auto.commit', 'slow-listener'],
  ['max.poll.interval.ms', 'slow-listener'],
  ['DLT', 'failing-record'],
  ['EndTxnRequest', 'transaction-protocol'],
  ['PrepareAbort', 'transaction-protocol'],
  ['두 단계 커밋', 'transaction-protocol'],
  ['AddOffsetsToTxn', 'exactly-once'],
  ['중복 없이 전송', 'idempotence'],
  ['라운드 로빈 전략', 'keyless-records'],
  ['메시지 키', 'record-keys'],
  ['메시지 소실', 'lost-records'],
  ['max.in.flight.requests.per.connection', 'ordering'],
  ['Can request.timeout.ms cause duplicates?', 'duplicates'],
  ['Can I make an idle topic compact in time?', 'log-cleanup'],
  ['poison pill', 'failing-record'],
  ['My program ends and nothing is sent?', 'full-buffer'],
  ['프로그램이 종료되면 전송되지 않아요', 'full-buffer'],
  ['close()', 'full-buffer'],
  ['Maven', 'partitions-and-offsets'],
  ['메이븐 프로젝트', 'partitions-and-offsets'],
  ['org.apache.kafka.common.errors.OutOfOrderSequenceException', 'ordering'],
])('a search for "%s" finds the lesson %s first', (query, id) => {
  expect(findLessonIds(query)[0]).toBe(id);
});

test.each(['@Transactional', '@transactional 롤백', '@KafkaListener', '.log', '.txnindex'])(
  'a search for "%s" finds the lessons with that annotation or file extension, not with the bare word',
  (query) => {
    const name = ` ${query.split(' ')[0]}`.toLowerCase();
    const ids = lessons
      .filter(({ passages }) =>
        passages.some(({ text }) => ` ${text}`.replaceAll('\n', ' ').toLowerCase().includes(name)),
      )
      .map(({ lesson }) => lesson.id);
    expect(ids).not.toEqual([]);
    expect(new Set(findLessonIds(query))).toEqual(new Set(ids));
  },
);

test('finds every API by its name, with its key and fields', () => {
  expect(APIS.filter(({ name }) => !findNamed(en, name).some(({ id }) => id === name))).toEqual([]);
  expect(findNamed(en, 'EndTxn')).toMatchObject([
    { facts: 'Request, API key 26', meaning: expect.stringContaining('producerEpoch, committed.') },
  ]);
});

test('omits a lesson that mentions the subject only in passing or in its code', () => {
  expect(findLessonIds('LSO')).not.toContain('log-cleanup');
  expect(findLessonIds('lag')).not.toContain('failing-record');
  expect(findLessonIds('bootstrap.servers')).toEqual([]);
  expect(findLessonIds('(*')).toEqual([]);
});

test('finds the root cause of a long stack trace', () => {
  const frames = ' at example.Billing.run(Billing.java:7)'.repeat(500);
  const trace = `NetworkException: ${frames} Caused by: org.apache.kafka.common.errors.ProducerFencedException${frames}`;
  expect(searchDefinitions(en, trace)[0]?.id).toBe('PRODUCER_FENCED');
  expect(findLessonIds(trace)).toContain('zombie-producer');
  expect(findLessonIds(frames)).toEqual([]);
});

test.each(statements)('finds a statement of $claim by its text, in either language', (each) => {
  for (const { statement } of Object.values(each.text))
    expect(searchTexts(statements, statement)).toContain(each);
});

test.each([
  ['linger.ms', 'C14'],
  ['C04', 'C04'],
  ['c4', 'C04'],
])('a search for "%s" finds the claim %s first', (query, claim) => {
  expect(searchStatements(statements, query)[0]?.claim).toBe(claim);
});

test('gives every state a meaning before the states that it can follow', () => {
  for (const definitions of [en, ko]) {
    const states = definitions.filter(({ kind, id }) => kind === 'protocol' && id.includes(' '));
    expect(states).toHaveLength(COORDINATOR_STATES.length);
    expect(states.filter(({ meaning }) => !meaning.includes('. '))).toEqual([]);
  }
});

test('finds the client error that a question describes', () => {
  expect(searchDefinitions(en, 'Can threads share a transactional producer?')[0]?.id).toBe(
    'transaction-in-progress',
  );
});

test('finds every lesson by its ID', () => {
  expect(LESSONS.filter(({ id }) => !findLessonIds(id).slice(0, 3).includes(id)).map(({ id }) => id)).toEqual(
    [],
  );
});

test('every definition has a name, by which it is found first', () => {
  for (const definitions of [en, ko]) {
    const terms = definitions.filter(({ kind }) => kind === 'term');
    expect(terms.filter((term) => findNamed(terms, term.name)[0] !== term || term.name.length > 50)).toEqual(
      [],
    );
  }
});

test('defines the Kafka terms of docs/glossary.md, and translates only settings that it lists', () => {
  const [, kafka = ''] = readFileSync(new URL('../../../../docs/glossary.md', import.meta.url), 'utf8').split(
    '## ',
  );
  const names = kafka.match(/(?<=^\| )\w[^|]*\w/gm)?.slice(1) ?? [];
  expect(names).toContain('outbox');
  expect(names.filter((name) => searchDefinitions(en, name).length === 0)).toEqual([]);
  expect(Object.keys(SETTINGS_KO).filter((name) => !en.some(({ id }) => id === name))).toEqual([]);
});

test('no error has the title of a lesson, because the search would list the error first', () => {
  const titles = LESSONS.flatMap(({ text }) => [text.en.title, text.ko.title]);
  const isTaken = (title: string) => findNamed([...en, ...ko], title).some(({ kind }) => kind === 'error');
  expect(titles.filter(isTaken)).toEqual([]);
});
