/** Adds many clients, partitions, groups and transactional IDs that refer to each other, which random exaggeration does not achieve. */
import type { EventPayload } from '#core/events/events.ts';
import { createStory } from '#core/lab-api/views/story-views.ts';
import type { TimelineLine } from '#core/snapshot/archive/timeline.ts';
import { fixturePath } from '../system/files.ts';
import { type Entries, getLines, readEntries, setLines } from './edit-archive.ts';

const TIMELINE = 'timeline.ndjson';
const CONSUMER_COUNT = 100;
const ITEM_COUNT = 2_000;
/** The name of the topic, the group and all its members. */
const NAME = 'crowd';

/** Returns the entries of a crowded snapshot, whose story has one step with the whole system. */
export async function createCrowdedEntries(): Promise<Entries> {
  const entries = await readEntries(fixturePath('snapshots/fencing-replay.fence'));
  const lines = getLines(entries, TIMELINE);
  const events = lines.map((line): TimelineLine => JSON.parse(line));
  const list = <T extends TimelineLine['type']>(type: T) =>
    events.flatMap((event) => (event.type === type ? [event.data as EventPayload<T>] : []));
  let { seq, atMs } = events.at(-1) as TimelineLine;
  const added: string[] = [];
  const add = (type: TimelineLine['type'], data: object) =>
    added.push(JSON.stringify({ seq: ++seq, atMs, type, data }));

  const partitions = Array.from({ length: ITEM_COUNT }, (_, partition) => ({ topic: NAME, partition }));
  const topic = list('topic.described').at(-1);
  const addTopic = (name: string, partitionCount: number) =>
    add('topic.described', {
      topic: name,
      state: { ...topic?.state, name, partitionCount, isInternal: false },
      changed: Array.from({ length: partitionCount }, (_, partition) => ({
        ...topic?.changed[0],
        partition,
      })),
    });
  const addGroup = (groupId: string, assignment: typeof partitions) => {
    const members = [
      { memberId: NAME, instanceId: null, clientId: NAME, assignment, targetAssignment: null },
    ];
    const offsets = assignment.map((each) => ({ ...each, committedOffset: 0, pendingOffsets: [] }));
    const state = { groupId, type: 'classic', state: 'Stable', assignor: null, members, partitions: offsets };
    add('group.described', { groupId, topics: [NAME], state });
  };
  addTopic(NAME, ITEM_COUNT);
  addGroup(NAME, partitions);
  const transaction = list('txn.described')[0]?.state;
  for (const partition of partitions) {
    const name = `a${partition.partition}`;
    addTopic(name, 0);
    addGroup(name, []);
    const state = { ...transaction, transactionalId: name, state: 'Ongoing', partitions: [partition] };
    add('txn.described', { transactionalId: name, topics: [NAME], state });
  }
  const consumer = {
    role: 'consumer',
    topic: NAME,
    groupId: NAME,
    isolation: 'read_committed',
    commitMode: 'auto',
  };
  const settings = {
    ...list('process.configured')[0],
    workspace: 'sandbox',
    clientId: NAME,
    topic: NAME,
    consumer,
  };
  for (let index = 0; index < CONSUMER_COUNT; index++)
    add('process.configured', { ...settings, process: `C${index}` });
  add('process.started', { ...list('process.started')[0], process: 'C0', clientId: NAME });
  const produce = list('frame.received').find(({ api }) => api === 'Produce');
  const batches = partitions.map((partition) => ({ ...produce?.batches[0], ...partition, records: [] }));
  add('frame.received', { ...produce, frame: seq, clientId: NAME, batches });
  setLines(entries, TIMELINE, [...lines, ...added]);

  const text = { headline: 'Step', body: '' };
  const story = createStory('sandbox', [
    {
      seq,
      narration: { kind: 'text', en: text, ko: text },
      figure: { diagram: 'system', panels: [{ clientIds: [NAME], topics: [] }] },
    },
  ]);
  return entries.set('story.json', Buffer.from(JSON.stringify(story)));
}
