/** The sandbox's guided exercises. Each derives its progress from the recorded state, so the user can also take other actions. */
import type { InputOf } from '#core/lab-api/contract.ts';
import type { LogConfigs } from '#core/lab-api/views/cleanup-views.ts';
import type { LabView, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { GUARANTEES } from '../producer/producer-form.ts';
import { followFailover, followFault } from './delivery-recipes.ts';
import { followDecided, followLateEndTxn, followLateWrite, followZombie } from './fencing-recipes.ts';
import type { RecipeProgress, RecipeState } from './recipe-progress.ts';
import { followBatch, followCompaction, followSegments } from './storage-recipes.ts';
import { followLso, followProcessor } from './transaction-recipes.ts';

/** An exercise under "Things to try", with the producer settings that differ from the defaults. */
export interface Recipe extends Partial<Pick<ProducerSettings, 'config' | 'template'>> {
  readonly id:
    | 'duplicate'
    | 'idempotence'
    | 'loss'
    | 'batch'
    | 'lso'
    | 'zombie'
    | 'lateWrite'
    | 'decided'
    | 'lateEndTxn'
    | 'processor'
    | 'failover'
    | 'segments'
    | 'compaction';
  readonly subject: 'fencing' | 'transactions' | 'delivery' | 'storage';
  /** Whether its result depends on the transaction version, so that it offers a second run. */
  readonly comparesVersions?: boolean;
  readonly isTransactional?: boolean;
  /** Whether a processor reads the producer's topic. The processor is then the recipe's process. */
  readonly hasProcessor?: boolean;
  /** Whether a second producer, without transactions, writes to the same topic. */
  readonly hasPlainProducer?: boolean;
  /** The name of its topic in a sandbox that already has one. */
  readonly topic: string;
  /** Defaults to 1. */
  readonly partitionCount?: number;
  readonly topicConfigs?: LogConfigs;
  readonly replication?: InputOf<'topics.create'>['replication'];
  /** The tab that shows the outcome. Defaults to `system`. `replicas` needs three brokers. */
  readonly tab?: 'batches' | 'replicas';
  /** Whether a step uses a control that only the client's expanded card has. */
  readonly expandsCard?: boolean;
  /** A capability that a remote cluster lacks. */
  readonly needs?: LabView['capabilities'][number];
  /** Whether it chooses the order of its messages. Otherwise they are delivered oldest first, if the user turns on stepping. */
  readonly isStepped?: boolean;
  /** Whether its progress depends on the batches in its log, of which only the latest are read. */
  readonly readsLog?: boolean;
  /** The fault rule that it adds. */
  readonly fault?: 'loseResponse' | 'loseRequest' | 'holdReplication';
  readonly follow: (state: RecipeState) => RecipeProgress;
}

const STEPPED = { isTransactional: true, isStepped: true, readsLog: true, needs: 'control' } as const;

/** The recipes, in the order shown. */
export const RECIPES: readonly Recipe[] = [
  { id: 'zombie', subject: 'fencing', topic: 'shipments', isTransactional: true, follow: followZombie },
  { id: 'lateWrite', subject: 'fencing', topic: 'invoices', ...STEPPED, follow: followLateWrite },
  {
    id: 'decided',
    subject: 'fencing',
    topic: 'receipts',
    partitionCount: 2,
    ...STEPPED,
    follow: followDecided,
  },
  {
    id: 'lateEndTxn',
    subject: 'fencing',
    topic: 'refunds',
    comparesVersions: true,
    ...STEPPED,
    follow: followLateEndTxn,
  },
  {
    id: 'lso',
    subject: 'transactions',
    topic: 'bookings',
    isTransactional: true,
    hasPlainProducer: true,
    readsLog: true,
    follow: followLso,
  },
  {
    id: 'processor',
    subject: 'transactions',
    topic: 'purchases',
    hasProcessor: true,
    needs: 'brokerEvents',
    readsLog: true,
    follow: followProcessor,
  },
  {
    id: 'duplicate',
    subject: 'delivery',
    topic: 'charges',
    config: GUARANTEES.atLeastOnce,
    needs: 'faults',
    expandsCard: true,
    fault: 'loseResponse',
    follow: (state) => followFault(state, 'loseResponse', 'duplicated'),
  },
  {
    id: 'idempotence',
    subject: 'delivery',
    topic: 'deposits',
    config: GUARANTEES.idempotent,
    needs: 'faults',
    expandsCard: true,
    fault: 'loseResponse',
    follow: (state) => followFault(state, 'loseResponse', 'deduplicated'),
  },
  {
    id: 'loss',
    subject: 'delivery',
    topic: 'metrics',
    config: GUARANTEES.atMostOnce,
    needs: 'faults',
    expandsCard: true,
    fault: 'loseRequest',
    follow: (state) => followFault(state, 'loseRequest', 'recordsLost'),
  },
  {
    id: 'batch',
    subject: 'storage',
    topic: 'clicks',
    // Three records fit into this batch.size but never fill it exactly, whatever the size of their timestamp deltas.
    config: { 'batch.size': '110', 'linger.ms': '600000' },
    template: { key: null, value: 'item-{n}', headers: [] },
    partitionCount: 4,
    tab: 'batches',
    follow: followBatch,
  },
  {
    id: 'failover',
    subject: 'delivery',
    topic: 'signups',
    config: { ...GUARANTEES.atLeastOnce, acks: '1' },
    // A slow user lets the held followers leave the ISR. Below min.insync.replicas they remain eligible to lead (KIP-966).
    replication: { replicationFactor: 3, minIsr: 2 },
    tab: 'replicas',
    needs: 'faults',
    fault: 'holdReplication',
    follow: followFailover,
  },
  {
    id: 'segments',
    subject: 'storage',
    topic: 'transfers',
    isTransactional: true,
    needs: 'control',
    readsLog: true,
    follow: followSegments,
  },
  {
    id: 'compaction',
    subject: 'storage',
    topic: 'profiles',
    template: { key: 'alice', value: 'v{n}', headers: [] },
    // With the defaults, a second clean-up would often be skipped, and the tombstone would stay for a day.
    topicConfigs: {
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '0',
      'delete.retention.ms': '0',
    },
    needs: 'control',
    expandsCard: true,
    readsLog: true,
    follow: followCompaction,
  },
];
