/** ListPartitionReassignments (46), v0: returns an empty list, because partitions are never reassigned. */
import { ListPartitionReassignments } from '#core/protocol/messages/46-list-partition-reassignments.ts';
import { defineHandler } from '../handler.ts';

export const listPartitionReassignments = defineHandler(ListPartitionReassignments, () => ({
  errorCode: 0,
  errorMessage: null,
  topics: [],
}));
