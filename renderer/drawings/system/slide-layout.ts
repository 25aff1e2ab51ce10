/** The columns and the size of a system view on a slide, in CSS pixels before it is enlarged. */

import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import { measureSlideLane } from '../lane/lane-layout.ts';

/** On a stage of 1280×720, this is the largest size at which the smallest text has 18 px. */
const FULL = { width: 884, height: 372 };
/** The width with controls, at which the smallest text on that stage has 14 px. The logs get the room that this saves. */
const WIDTH_WITH_CONTROLS = 1130;
/**
 * The size to which a picture of each kind usually grows, which is kept from the first step so that nothing moves, and its columns:
 * the producers, the gap for their messages, and the preview of what a consumer would receive.
 */
const KINDS = {
  plain: { width: 800, height: 250, producers: 176, link: 170, preview: 146 },
  transactional: { ...FULL, height: 310, producers: 236, link: 104, preview: 162 },
  stepped: { ...FULL, producers: 232, link: 220, preview: 0 },
};
/** The gap for messages shrinks to this width for a long log. */
const LINK_MIN = 104;
const PRODUCERS_WITH_CONTROLS = 272;
/** The cards of real consumers, and the gap for their messages. */
const CONSUMERS = 290;
/** The height that stepping on several brokers adds with controls. Smaller text is better than a Deliver button out of view. */
const MARKER_CONTROLS = 100;
/** The connectors of a waiting marker swing out to the right. */
const MARKER_ARC = 34;
/** The padding around a log, the room that a short log gets, and the name beside it. */
const LOG = { margin: 40, widthMin: 268, sideLabel: 118 };

/** Returns true if a view has a transactional client or record, without which both isolation levels receive the same. */
export function hasTransactions({ clients }: SystemView, lanes: readonly LaneView[]): boolean {
  return (
    clients.some(({ transactionalId }) => transactionalId !== null) ||
    lanes.some(({ batches }) => batches.some(({ isTransactional }) => isTransactional))
  );
}

/** Returns true if the only member of any group is a transactional processor of the lab, whose own card shows its progress. */
export function hasLoneProcessor({ clients, protocol }: SystemView): boolean {
  const [member, other] = clients.filter(({ groupId }) => groupId !== null);
  return !protocol && !other && Boolean(member?.transactionalId && member.consumption);
}

/**
 * Returns the layout of a slide. With controls it does not depend on the logs, so that Send does not move when they grow. While stepping,
 * a log grows only at Deliver, so the text keeps its size until the logs need the room.
 */
export function layoutSlide(view: SystemView, lanes: readonly LaneView[], hasControls = false) {
  const isStepped = view.protocol?.hasStops === true;
  const hasConsumers = view.clients.some(({ role }) => role === 'consumer');
  const isPlain = !hasControls && !hasConsumers && !hasTransactions(view, lanes);
  const kind = KINDS[isStepped ? 'stepped' : isPlain ? 'plain' : 'transactional'];
  const producers = hasControls ? PRODUCERS_WITH_CONTROLS : kind.producers;
  const longestLog = Math.max(0, ...lanes.map(measureSlideLane));
  const logWidth = hasControls ? 0 : longestLog;
  const linkMin = isStepped ? kind.link : LINK_MIN;
  const needed = producers + linkMin + LOG.margin + Math.max(LOG.widthMin, logWidth);
  const isPreviewBelow = !hasConsumers && (isStepped || needed + kind.preview > FULL.width);
  const margin = isStepped && !hasControls ? MARKER_ARC : 0;
  const consumers = hasConsumers ? CONSUMERS : isPreviewBelow ? margin : kind.preview;
  const logRoom = kind.width - producers - linkMin - consumers - LOG.margin;
  const hasRoom = isStepped && longestLog + (lanes.length > 1 ? LOG.sideLabel : 0) <= logRoom;
  const width = Math.max(hasControls && !hasRoom ? WIDTH_WITH_CONTROLS : kind.width, needed + consumers);
  const link = Math.min(kind.link, linkMin + width - needed - consumers);
  const labelRoom = width - producers - link - consumers - LOG.margin - logWidth;
  const isRoomy = !isStepped && !hasControls && lanes.length <= 1 && view.groups.length === 0;
  const extraHeight = hasControls && isStepped && view.brokers.length > 1 ? MARKER_CONTROLS : 0;
  return {
    producers,
    link,
    consumers,
    isPreviewBelow,
    isRoomy,
    // While stepping, a partition has no buttons beside its name.
    hasSideLabels: lanes.length > 1 && (hasControls ? isStepped : labelRoom >= LOG.sideLabel),
    /** Below this width, the client columns leave too little even for a short log. */
    widthMin: producers + link + LOG.widthMin + consumers,
    size: { width, height: isRoomy ? kind.height : FULL.height + extraHeight },
  };
}
