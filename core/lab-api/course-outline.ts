/** The chapters and lessons of the course. IDs must not change: saved progress and links refer to them. */

/** The chapters, in order. */
export const CHAPTER_IDS = [
  'partitioning',
  'batching',
  'delivery',
  'transactions',
  'fencing',
  'storage',
  'replication',
  'applications',
] as const;

/** One of `CHAPTER_IDS`. */
export type ChapterId = (typeof CHAPTER_IDS)[number];

/** The lessons of each chapter, in order. */
export const CHAPTER_LESSONS = {
  partitioning: ['partitions-and-offsets', 'record-keys', 'adding-partitions', 'keyless-records'],
  batching: ['batch-size', 'linger-time', 'full-buffer', 'compression'],
  delivery: [
    'lost-records',
    'duplicates',
    'idempotence',
    'ordering',
    'idempotence-settings',
    'producer-restart',
  ],
  transactions: [
    'atomic-writes',
    'transaction-protocol',
    'read-committed',
    'consumer-groups',
    'slow-listener',
    'exactly-once',
  ],
  fencing: ['crashed-producer', 'zombie-producer', 'transaction-timeout'],
  storage: ['segments-and-indexes', 'batch-bytes', 'transaction-index', 'log-cleanup'],
  replication: ['leader-failure', 'min-insync-replicas'],
  applications: ['kafka-and-database', 'failing-record', 'complete-program'],
} as const satisfies { readonly [C in ChapterId]: readonly string[] };

/** One of `LESSON_IDS`. */
export type LessonId = (typeof CHAPTER_LESSONS)[ChapterId][number];

/** All lessons, in course order. */
export const LESSON_IDS: readonly LessonId[] = CHAPTER_IDS.flatMap((chapter) => CHAPTER_LESSONS[chapter]);

/** The lessons that a learner can skip on the way to fencing. No other lesson may rely on them. */
export const OPTIONAL_LESSONS: ReadonlySet<LessonId> = new Set([
  'consumer-groups',
  'slow-listener',
  ...CHAPTER_LESSONS.storage,
  ...CHAPTER_LESSONS.replication,
  ...CHAPTER_LESSONS.applications,
]);

/** The challenges that end the chapters. They share the saved progress with the lessons, so no lesson may have one of these IDs. */
export const CHALLENGE_IDS = [
  'lost-ack',
  'reordered-retry',
  'early-commit',
  'offsets-outside-transaction',
  'abort-without-rewind',
  'unfenced-zombie',
  'late-end-txn',
  'unreplicated-ack',
  'whole-program',
] as const;

/** One of `CHALLENGE_IDS`. */
export type ChallengeId = (typeof CHALLENGE_IDS)[number];

/** The Maven project in `docs/examples` into which the learner pastes the lessons' code. */
export const STARTER_PROJECT = 'kafka-starter';

/** The programs of `STARTER_PROJECT`, by the ID of the Maven execution that runs each. */
export const STARTER_PROGRAMS = ['producer', 'transaction', 'consumer'] as const;

/** One of `STARTER_PROGRAMS`. */
export type StarterProgram = (typeof STARTER_PROGRAMS)[number];

/** The source file of each of `STARTER_PROGRAMS`. */
export const STARTER_FILES: Readonly<Record<StarterProgram, string>> = {
  producer: 'OrderProducer.java',
  transaction: 'TransactionalProducer.java',
  consumer: 'OrderConsumer.java',
};

/** The Maven projects in `docs/examples` that Verify can test. */
export const EXAMPLE_PROJECTS = ['java-processor', 'spring-processor', 'spring-outbox'] as const;

/** One of `EXAMPLE_PROJECTS`. */
export type ExampleProject = (typeof EXAMPLE_PROJECTS)[number];

/** An example that is saved without one line, so that it loses the orders of an aborted transaction. */
export const BROKEN_EXAMPLE = {
  name: 'java-processor-without-rewind',
  excerpt: { project: 'java-processor', file: 'Billing.java', methods: ['processBatch'], block: 'try {' },
  removedLine: 'rewind(consumer);',
} as const;

/** The names of the projects that the learner can save, which are also the names of their folders. */
export const SAVED_EXAMPLES = [STARTER_PROJECT, ...EXAMPLE_PROJECTS, BROKEN_EXAMPLE.name] as const;

/** One of `SAVED_EXAMPLES`. */
export type SavedExample = (typeof SAVED_EXAMPLES)[number];
