/** The reason why a record left its log. `unrecorded` also stands for an export that omitted it. */
export type RemovalCause =
  'compaction' | 'retention' | 'deleteRecords' | 'truncation' | 'topicDeletion' | 'unrecorded';
