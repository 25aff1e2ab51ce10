import type { LessonId, StarterProgram } from '#core/lab-api/course-outline.ts';
import type { InspectTab } from '../../../app/areas.ts';
import type { Recipe } from '../../sandbox/recipes/recipes.ts';

/** The places in the lab that a lesson's summary opens. */
interface LabLink {
  /** The tab of Inspect that shows the lesson's run. */
  readonly tab: InspectTab;
  /** The sandbox exercise on the same subject. */
  readonly recipe?: Recipe['id'];
  /** The program of the starter project with which the learner can repeat the lesson. */
  readonly program?: StarterProgram;
}

const LAB_LINKS: { readonly [Id in LessonId]?: Partial<LabLink> } = {
  'partitions-and-offsets': { program: 'producer' },
  'keyless-records': { recipe: 'batch' },
  'batch-size': { recipe: 'batch' },
  'linger-time': { tab: 'requests' },
  'lost-records': { recipe: 'loss' },
  duplicates: { recipe: 'duplicate', program: 'producer' },
  idempotence: { recipe: 'idempotence', program: 'producer' },
  'atomic-writes': { program: 'transaction' },
  'transaction-protocol': { tab: 'transactions', recipe: 'decided', program: 'transaction' },
  'read-committed': { recipe: 'lso', program: 'transaction' },
  'consumer-groups': { tab: 'groups' },
  'slow-listener': { tab: 'groups' },
  'exactly-once': { recipe: 'processor' },
  'crashed-producer': { recipe: 'lateWrite', program: 'transaction' },
  'zombie-producer': { recipe: 'zombie', program: 'transaction' },
  'transaction-timeout': { tab: 'transactions', recipe: 'lateEndTxn', program: 'transaction' },
  'transaction-index': { recipe: 'segments' },
  'log-cleanup': { recipe: 'compaction' },
  'leader-failure': { recipe: 'failover' },
  'complete-program': { recipe: 'processor' },
};

/** Returns a lesson's links. By default, its run opens in Logs and it has no recipe. */
export function getLabLink(lesson: LessonId): LabLink {
  return { tab: 'logs', ...LAB_LINKS[lesson] };
}
