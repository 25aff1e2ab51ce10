import { toPublicSettings } from '#core/events/client-fields.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import { clipBatch } from '#core/inspect/pages/clip-batch.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { toDeliveryView } from '#core/lab-api/views/delivery-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import { LANE_RECORDS } from '#core/lab-api/views/lab-views.ts';
import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type {
  FigureDatabase,
  FigureLayer,
  FigurePanel,
  FigureSpec,
  Scene,
  SceneEpochs,
} from '#core/lab-api/views/story-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { buildProducerDiagram } from '../diagrams/producer-diagram.ts';
import { buildReplicaView } from '../diagrams/replica/replica-view.ts';
import { buildSequenceView } from '../diagrams/sequence/sequence-view.ts';
import type { DrawnSource } from '../drawn-source.ts';
import { toProcessView } from '../process-views.ts';
import { LANES_MAX, listLanes } from '../source-lanes.ts';
import { takeStoredPreviews } from '../stored-previews.ts';
import { addCauses } from '../system/causes.ts';
import { buildSystemView } from '../system/system-view.ts';
import { toTransactionView } from '../transaction-views.ts';

/** Limits the size of a scene. No figure draws the epoch history, so the omitted entries need no count. */
const EPOCHS_MAX = 10;
/** Diagrams keep their lifelines in place from step to step for any named source, which a story needs of the lab's cluster too. */
const RECORDED_SOURCE = 'story';

/**
 * Returns everything that a figure draws.
 * @param getSource Returns the source at a panel's own position, or by default at the figure's.
 * @throws {LabError} If the source has no history, or a position is not recorded.
 */
export async function readScene(
  getSource: (at?: Seq) => Promise<DrawnSource>,
  figure: FigureSpec,
  recordsMax = LANE_RECORDS,
): Promise<Scene> {
  const source = await getSource();
  const history = (await source.readRecording())?.history;
  if (history === undefined) throw labError('NO_HISTORY', labMessage('lab.noDiagram'));
  const atMs = figure.atMs ?? history.timeAt(source.at) ?? 0;
  const toScope = ({ clientIds, process: processId, topics, at = source.at }: FigurePanel): DiagramScope => ({
    source: RECORDED_SOURCE,
    clientIds,
    process: processId,
    topics,
    at: at === PRESENT ? undefined : at,
  });
  const drawPanels = async <View>(draw: (panel: FigurePanel) => View | Promise<View>) => ({
    atMs,
    omits: figure.omits,
    panels: await Promise.all(
      figure.panels.map(async (panel) => ({ title: panel.title, view: await draw(panel) })),
    ),
  });
  const label = <View>(view: View, { at }: FigurePanel) =>
    takeStoredPreviews(view, () => getSource(at), recordsMax);
  const { diagram, omits = [] } = figure;
  const readLanes = async (panel: FigurePanel) => {
    const lanes = await listLanes(await getSource(panel.at), { ...panel, recordsMax, lanesMax: LANES_MAX });
    return lanes.map((lane) => omitLayers(clipLane(lane, recordsMax), omits));
  };
  switch (diagram) {
    case 'system': {
      const [panel] = figure.panels;
      if (panel === undefined || source.state === undefined) return { diagram: 'lanes', atMs, panels: [] };
      const lanes = await readLanes(panel);
      const view = await label(buildSystemView(source.state, panel, figure.script), panel);
      return {
        diagram,
        atMs,
        ...drawSystem(source.state, figure, panel, view, lanes),
        ...countOmittedLanes(source, figure, lanes),
      };
    }
    case 'disk':
      return figure.disk ? { diagram, atMs, disk: figure.disk } : { diagram: 'lanes', atMs, panels: [] };
    case 'fencing':
      return { atMs, omits, ...(await readFencing(source, history, figure, recordsMax)) };
    case 'lanes': {
      const drawn = await drawPanels(readLanes);
      return {
        diagram,
        database: figure.tables && toDatabase(figure.tables),
        ...(figure.transactionalId !== undefined && { epochs: readEpochs(source, history, figure) }),
        ...drawn,
        ...countOmittedLanes(source, figure, drawn.panels[0]?.view),
      };
    }
    case 'delivery':
      if (figure.results)
        return { diagram: 'results', atMs, panels: figure.results.panels, footnote: figure.results.footnote };
      return { diagram, ...(await drawPanels((panel) => readDelivery(source, panel, recordsMax))) };
    case 'sequence':
      return {
        diagram,
        ...(await drawPanels((panel) => {
          const view = buildSequenceView(history, toScope(panel), { startedAtMs: atMs });
          return label(omits.includes('exchangeDetails') ? toOverview(view) : view, panel);
        })),
      };
    case 'producer':
    case 'buffer': {
      const drawn = await drawPanels((panel) => label(buildProducerDiagram(history, toScope(panel)), panel));
      // A producer reports its buffer with its first record, so a recipe begins with the producer's card instead.
      const isUnreported = figure.panels[0]?.process !== undefined && !drawn.panels[0]?.view?.records.length;
      return isUnreported
        ? readScene(getSource, { ...figure, diagram: 'system' }, recordsMax)
        : { diagram, ...drawn };
    }
    case 'replicas':
      return {
        diagram,
        ...(await drawPanels((panel) =>
          label(buildReplicaView(history, { ...toScope(panel), partition: panel.partition ?? 0 }), panel),
        )),
      };
  }
}

function drawSystem(
  state: LabState,
  { omits = [], script, namedProcess }: FigureSpec,
  panel: FigurePanel,
  view: SystemView,
  lanes: readonly LaneView[],
) {
  // A figure opens all its topics.
  const system = {
    ...view,
    topics: view.topics.slice(0, LANES_MAX),
    ...(omits.includes('clients') && { clients: [], links: [] }),
  };
  const processId = panel.process
    ? state.history.externalClients.findCard(panel.process, state.at)
    : view.clients.find(({ clientId }) => clientId === panel.clientIds[0])?.id;
  return {
    omits,
    script,
    ...(script ? { system, lanes } : addCauses(state, system, lanes)),
    processId,
    namedProcess: namedProcess ?? processId,
  };
}

/** Counts the partitions beyond the limit of lanes. Only lessons, which have few partitions, have a second panel. */
function countOmittedLanes(
  { state }: DrawnSource,
  { diagram, panels }: FigureSpec,
  lanes: readonly LaneView[] = [],
) {
  if (state === undefined || lanes.length < LANES_MAX) return {};
  const counts = (panels[0]?.topics ?? []).map((name) => {
    const drawn = lanes.filter(({ topic }) => topic === name).length;
    // In the system view, a topic that has a lane counts its other partitions itself.
    return diagram === 'system' && drawn > 0 ? 0 : state.metadata.partitions(name).length - drawn;
  });
  return { omittedPartitions: counts.reduce((sum, count) => sum + count, 0) };
}

function omitLayers({ members, duplicates, ...lane }: LaneView, omits: readonly FigureLayer[]): LaneView {
  return {
    ...lane,
    ...(!omits.includes('laneDetails') && { ...(members && { members }), ...(duplicates && { duplicates }) }),
    ...(omits.includes('consumers') && { consumers: [] }),
    ...(omits.includes('rejections') && { rejectedWrites: [] }),
  };
}

/** Keeps each request once, where it last arrived, with the coordinator's states and the brokers' messages that change one. */
function toOverview(view: SequenceView): SequenceView {
  const kept = view.items.filter((item) =>
    item.kind === 'verification' ? !item.isVerifyOnly : ['request', 'marker', 'state'].includes(item.kind),
  );
  const items = kept.flatMap((item, index): SequenceView['items'] => {
    const next = kept[index + 1];
    if (item.kind !== 'request') return [item];
    return next?.kind === 'request' && next.api === item.api
      ? []
      : [{ ...item, delivery: 'delivered', resend: null }];
  });
  return { ...view, items, logs: [] };
}

/** A lane begins with a whole batch, which can have many more records than were requested. */
function clipLane(lane: LaneView, recordsMax: number): LaneView {
  const fromOffset = Math.max(lane.fromOffset, lane.logEndOffset - recordsMax);
  return { ...lane, fromOffset, batches: lane.batches.map((batch) => clipBatch(batch, fromOffset)) };
}

async function readDelivery(source: DrawnSource, panel: FigurePanel, recordsMax: number) {
  const { state, at } = source;
  const [lane] = await listLanes(source, { ...panel, recordsMax, lanesMax: 1 });
  if (state === undefined || lane === undefined) return null;
  const processes = state.history.processes.list(at).map((process) => toProcessView(process, state));
  const partitionCount = state.metadata.partitions(lane.topic).length;
  return toDeliveryView(clipLane(lane, recordsMax), processes, panel.clientIds, partitionCount);
}

function readEpochs(
  { state, at }: DrawnSource,
  history: History,
  { panels, transactionalId = '' }: FigureSpec,
): SceneEpochs {
  const transaction = state?.metadata.transaction(transactionalId);
  const all = history.processes
    .list(at)
    .filter(({ settings }) => settings.transactionalId === transactionalId);
  // Only two are drawn, and one of them must be the client that the step is about.
  const older = all.slice(0, -2).find(({ clientId }) => panels[0]?.clientIds.includes(clientId));
  const processes = older ? [older, ...all.slice(-1)] : all.slice(-2);
  const view = transaction && toTransactionView(transaction, history, at);
  // A replay page stores every step's scene, so it has no room for what is not drawn.
  return {
    transactionalId,
    omittedProducers: all.length - processes.length,
    producers:
      state === undefined
        ? []
        : processes.map((process) => ({
            ...toProcessView(process, state),
            settings: toPublicSettings(process.settings),
            output: [],
          })),
    transaction: view ? { ...view, epochHistory: view.epochHistory.slice(-EPOCHS_MAX) } : null,
  };
}

function toDatabase(tables: NonNullable<FigureSpec['tables']>): FigureDatabase {
  return {
    column: 'producers',
    tables: tables.map(({ name, rows }) => ({ name, rows: rows.map((id) => ({ id, state: 'stored' })) })),
  };
}

async function readFencing(source: DrawnSource, history: History, figure: FigureSpec, recordsMax: number) {
  return {
    diagram: 'fencing' as const,
    ...readEpochs(source, history, figure),
    transactionVersion: source.state?.metadata.transactionVersion() ?? 0,
    incoming: figure.incoming ?? null,
    lanes: await listLanes(source, {
      topics: figure.panels.flatMap(({ topics }) => topics),
      recordsMax,
      lanesMax: LANES_MAX,
    }),
  };
}
