/** Chooses the links of a system view that are drawn, and converts them to lines and labels. */

import type { Cause } from '#core/lab-api/views/cause-views.ts';
import type { MessageOutcome, SystemLink, SystemMessage } from '#core/lab-api/views/system-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { measureText } from '../marks/text-width.ts';
import {
  type Box,
  type Boxes,
  type Curve,
  cutCurve,
  layoutCurves,
  moveCurve,
  type Point,
  resolveNode,
  reverseCurve,
  stackLabels,
} from './connector-layout.ts';
import type { MessageCard } from './message-cards.ts';
import { formatMessage, formatOutcome, formatRate, getMessageColour, isRoutine } from './message-labels.ts';
import type { Focus } from './system-focus.ts';

/** A drawn connector. `colour` is a token. */
export interface ConnectorLine {
  readonly curve: Curve;
  readonly colour: string;
  readonly end: 'arrow' | 'cross' | 'bar' | 'none';
  readonly isDashed: boolean;
}

/** A label, positioned by the middle of its top edge. */
export interface ConnectorLabel extends Point {
  readonly lines: readonly string[];
  readonly colour: string;
  readonly height: number;
  /** True for text without a frame, directly above its line. */
  readonly isBare?: boolean;
}

/** With more connectors than this, those of the other clients are left out. */
const LINES_MAX = 10;
/** Writes within this time share their arrows. It is shorter than a double click, so that two presses of Send are drawn apart. */
const SEND_MS_MAX = 50;
const LINE_HEIGHT = 14;
const LINE_CHARACTERS_MAX = 16;
const LABEL_PADDING = 7;
/** The largest that a label has, which is in a lesson. */
const LABEL_STYLE = { size: 13, font: 'ui', weight: 600 } as const;
/** The number of a curve's points that are tested against a label. */
const SAMPLES = 24;
/** The distance between a line and its label or its response. */
const CLEARANCE = 11;
/** A steeper connector has room for its label on the line. */
const FLAT_RISE_MAX = 70;
/** The distances below a batch's first sending, which leave room for a label above each line. */
const SENDING_ROWS = { ack: 32, retry: 84 };
/** Fits a label with a PID and a sequence number. */
const SENDINGS_WIDTH_MIN = 140;

/** The share of its connector that a message covers if it does not arrive, and the mark at which it stops. */
export const STOPS: { readonly [Outcome in MessageOutcome]?: readonly [number, ConnectorLine['end']] } = {
  rejected: [0.93, 'cross'],
  lost: [0.5, 'cross'],
  held: [0.5, 'bar'],
  delayed: [0.5, 'bar'],
};

/**
 * Returns the marks of the headline's action, of waiting messages and of continuous traffic. A lesson also has its earlier links, faintly.
 * @param hasRoom Selects the links that can be drawn. The others still count as actions, so that no older arrow takes their place.
 */
export function drawConnectors(
  links: readonly SystemLink[],
  boxes: Boxes,
  focus: Focus,
  t: Translate,
  causes: readonly Cause[] = [],
  hasRoom: (link: SystemLink) => boolean = () => true,
): { readonly lines: readonly ConnectorLine[]; readonly labels: readonly ConnectorLabel[] } {
  const merged = mergeLinks(links, boxes);
  const drawable = merged.filter(hasRoom);
  const focused = merged.filter(
    (link) =>
      focus.nodes.has(link.from) || focus.nodes.has(link.to) || link.from === focus.named || isHeld(link),
  );
  const isLesson = focus.afterSeq !== undefined;
  const { labelled, isDark } =
    focus.afterSeq === undefined
      ? emphasiseLatest(focused, layoutCurves(focused, boxes), focus)
      : emphasiseStep(focused.filter(hasRoom), focus.afterSeq);
  const all = layoutCurves(
    drawable.filter((link) => isLesson || isDark(link) || link.rate),
    boxes,
  );
  const placed = all.length > LINES_MAX && !isLesson ? layoutCurves(drawable.filter(isDark), boxes) : all;
  const dark = placed.filter(({ route }) => isDark(route));
  const marks = dark.map(({ route, curve }) => {
    const others = dark.flatMap((each) => (each.route === route ? [] : [each.curve]));
    const style = styleLateEnd(route, causes, t);
    if (!labelled.has(route)) return { lines: [drawLine(route, curve, style.colour)], labels: [] };
    const lostAck = causes.filter((each) => each.kind === 'lostAck').find(({ node }) => node === route.from);
    const sendings = lostAck && dark.length === 1 && drawSendings({ route, curve }, lostAck, boxes, t);
    return sendings || drawLabelled({ ...route, ...style }, curve, others, t);
  });
  const labels = stackLabels(
    marks.flatMap((each) => each.labels),
    boxes['broker:']?.left ?? 0,
  );
  // A label on a faint line would be read as its message.
  const faint = placed
    .filter(({ route }) => !isDark(route) && (route.kind === 'write' || route.kind === 'read'))
    .filter(({ curve }) => !labels.some((label) => covers(label, curve)))
    .map(({ route, curve }) => ({ ...drawLine(route, curve), colour: 'line-strong' }));
  return { lines: [...faint, ...marks.flatMap(({ lines }) => lines)], labels };
}

function covers({ x, y, height, lines }: ConnectorLabel, curve: Curve): boolean {
  const reach = Math.max(...lines.map((line) => measureText(line, LABEL_STYLE))) / 2 + LABEL_PADDING;
  return Array.from({ length: SAMPLES }, (_, index) => cutCurve(curve, index / SAMPLES)[3]).some(
    (point) => Math.abs(point.x - x) < reach && point.y > y && point.y < y + height,
  );
}

/** Returns the connectors of the cards that are drawn: solid as far as a message has come, and dashed from there. */
export function drawCardConnectors(cards: readonly MessageCard[], boxes: Boxes): ConnectorLine[] {
  const resolve = (nodes: MessageCard['origins']) => [
    ...new Set(nodes.map((node) => resolveNode(node, boxes))),
  ];
  const markers = cards.filter(({ api }) => api === 'WriteTxnMarkers');
  const routes = cards.flatMap((card) => {
    const { node, destinations, message, isDelivered } = card;
    // Both ends of a marker are on the same side, so several get only their arrows.
    const origins = markers.length > 1 && markers.includes(card) ? [] : card.origins;
    const colour = isDelivered ? 'text-1' : message ? 'accent' : 'status-open';
    return [
      ...resolve(origins).map((from) => ({ from, to: node, colour, end: 'none' as const, isDashed: false })),
      ...resolve(destinations).map((to) => ({
        from: node,
        to,
        colour,
        end: 'arrow' as const,
        isDashed: message !== undefined && !isDelivered,
      })),
    ].filter(({ from, to }) => !(message?.hasSenderRestarted && [from, to].includes(card.sender)));
  });
  return layoutCurves(routes, boxes).map(({ route, curve }) => ({ ...route, curve }));
}

interface Emphasis {
  readonly labelled: ReadonlySet<SystemLink>;
  readonly isDark: (link: SystemLink) => boolean;
}

/** Chooses the links that illustrate the headline, for every system view outside a lesson. */
function emphasiseLatest(
  focused: readonly SystemLink[],
  placed: readonly { readonly route: SystemLink }[],
  focus: Focus,
): Emphasis {
  const sent = focused.filter(({ from }) => from.startsWith('client:'));
  // The selected client's failure keeps the headline while other clients go on sending.
  const failures = listLatest(
    sent.filter(({ from }) => from === focus.selected && from === focus.named),
  ).filter(({ message }) => message && !isRoutine(message));
  const latest = failures.length > 0 ? failures : listLatest(sent);
  const { seq = 0, name } = latest[0]?.message ?? {};
  const hasRebalanced = focused.some(({ kind }) => kind === 'revoked');
  const deliveries = hasRebalanced
    ? []
    : listLatest(focused).filter(({ kind, rate }) => kind === 'read' && !rate);
  // Markers share their side of the broker with the deliveries that follow them. An ABORT can precede the retry of the request that caused it.
  const markers = (deliveries.length > 0 ? [] : placed)
    .flatMap(({ route }) => (route.kind === 'marker' ? route : []))
    .filter(
      ({ message }) => !message || message.seq >= seq || (name === 'InitProducerId' && message.isOfTakeover),
    );
  const isOthersFailure = ({ from, message }: SystemLink) =>
    message && !isRoutine(message) && from !== (focus.named ?? from);
  const labelled = new Set([
    ...latest
      .filter((link) => !isOthersFailure(link))
      .filter(({ kind }) => failures.length > 0 || kind === 'request' || markers.length === 0),
    ...deliveries,
    ...listLatest(markers),
    ...focused.filter((link) => link.kind === 'revoked' || isHeld(link)),
    ...focused.filter(({ from, to, rate }) => rate && (from === focus.selected || to === focus.selected)),
  ]);
  // After a consumer is added or selected, the arrows show its group's assignment.
  const showsAssignment = sent.length === 0 || focused.some(({ to }) => to === focus.selected);
  const isDark = (link: SystemLink) =>
    labelled.has(link) ||
    markers.includes(link) ||
    (link.kind === 'read'
      ? focused.includes(link) &&
        (showsAssignment || (deliveries.length > 0 && (link.message?.seq ?? 0) > seq))
      : link.message === null && link.from === focus.selected);
  return { labelled, isDark };
}

function emphasiseStep(links: readonly SystemLink[], afterSeq: number): Emphasis {
  const labelled = new Set(
    links.filter((link) => link.kind === 'revoked' || isHeld(link) || (link.message?.seq ?? 0) > afterSeq),
  );
  // An assignment is the event of a step only if no message is.
  const isQuiet = [...labelled].every(({ message }) => message === null);
  return {
    labelled,
    isDark: (link) => labelled.has(link) || (isQuiet && link.kind === 'read' && link.message === null),
  };
}

function isHeld({ message }: SystemLink): boolean {
  return message?.outcome === 'held' || message?.outcome === 'responseHeld';
}

/** Returns the links with the latest message. One Send can write to several partitions, in one request or in several at once. */
function listLatest(links: readonly SystemLink[]): SystemLink[] {
  const [last] = links.flatMap(({ message }) => message ?? []).sort((a, b) => b.seq - a.seq);
  return links.filter(
    ({ message }) => message && last && (message.seq === last.seq || isOneSend(message, last)),
  );
}

function isOneSend(earlier: SystemMessage, later: SystemMessage): boolean {
  const areWrites = [earlier, later].every((each) => each.name === 'Produce' && isRoutine(each));
  return areWrites && earlier.from === later.from && later.atMs - earlier.atMs < SEND_MS_MAX;
}

/** Joins the links to partitions that are drawn only as their topic. */
function mergeLinks(links: readonly SystemLink[], boxes: Boxes): SystemLink[] {
  const groups = Map.groupBy(
    links,
    ({ from, to }) => `${resolveNode(from, boxes)}\n${resolveNode(to, boxes)}`,
  );
  const rank = ({ kind, message }: SystemLink) => (kind === 'revoked' ? -1 : (message?.seq ?? 0));
  return [...groups.values()].map((group) => {
    const latest = group.reduce((a, b) => (rank(b) > rank(a) ? b : a));
    const perSecond = group.reduce((sum, { rate }) => sum + (rate?.perSecond ?? 0), 0);
    const rate = group.find((link) => link.rate)?.rate ?? null;
    return { ...latest, rate: rate && { ...rate, perSecond } };
  });
}

function drawLine({ kind, message }: SystemLink, curve: Curve, ownColour?: string): ConnectorLine {
  if (kind === 'revoked') return { curve, colour: 'text-3', end: 'none', isDashed: true };
  const [share, end] = (message && STOPS[message.outcome]) ?? [1, 'arrow'];
  const colour = ownColour ?? (message ? getMessageColour(message) : 'text-2');
  return { curve: cutCurve(curve, share), colour, end, isDashed: message?.outcome === 'lost' };
}

/** Replaces the colour and the label that a link's message would give it. */
interface LinkStyle {
  readonly colour?: string;
  readonly text?: readonly string[];
}

/**
 * Returns the style of a delayed EndTxn and its markers: a failure if the coordinator accepted the request, and a success if it rejected
 * it.
 */
function styleLateEnd({ from, to, message }: SystemLink, causes: readonly Cause[], t: Translate): LinkStyle {
  const cause = causes.find(({ kind, node }) => kind === 'lateEnd' && (node === from || node === to));
  if (!message || cause?.kind !== 'lateEnd' || cause.outcome === 'waiting') return {};
  const colour = cause.outcome === 'applied' ? 'status-aborted' : 'status-rejected';
  if (from === cause.node) return { colour };
  const text = [t('cause.lateEnd'), t('process.epoch', { epoch: cause.sent })];
  return message.seq === cause.seq ? { colour, text } : {};
}

/** Draws a batch, its lost ACK and its retry from top to bottom. Returns undefined if the link has another message or is too short. */
function drawSendings(
  { route, curve }: { readonly route: SystemLink; readonly curve: Curve },
  { producerId, sequence }: Extract<Cause, { kind: 'lostAck' }>,
  boxes: Boxes,
  t: Translate,
) {
  const { message } = route;
  const [from, to] = [boxes[route.from], boxes[route.to]];
  const losses = [message?.outcome, message?.previousOutcome].filter((each) => each === 'responseLost');
  if (!message || !from || !to || losses.length !== 1 || to.left - from.right < SENDINGS_WIDTH_MIN)
    return undefined;
  const isResent = message.previousOutcome === 'responseLost';
  const span = SENDING_ROWS[isResent ? 'retry' : 'ack'];
  const findY = ({ top, bottom }: Box, row: number) => {
    const first = Math.max(
      top + CLEARANCE,
      Math.min(Math.max(from.top, to.top) + CLEARANCE, bottom - CLEARANCE - span),
    );
    return Math.min(first + row, bottom - CLEARANCE / 2);
  };
  const toCurve = (row: number) => moveCurve(curve, findY(from, row), findY(to, row));
  const toLabel = (row: number, { colour }: ConnectorLine, ...lines: string[]): ConnectorLabel => {
    const { x, y } = cutCurve(toCurve(row), 0.5)[3];
    const height = lines.length * LINE_HEIGHT + LABEL_PADDING;
    return { x, y: y - height, height, lines, colour, isBare: true };
  };
  const batch = formatMessage(message, t);
  const identity = t('cause.identity', { producerId: String(producerId), sequence: String(sequence) });
  const first = drawLine({ ...route, message: null }, toCurve(0));
  const ack = drawResponse(reverseCurve(toCurve(SENDING_ROWS.ack), 0), 'responseLost');
  const retry = drawLine(route, toCurve(SENDING_ROWS.retry));
  const labels = [
    toLabel(0, first, `1. ${t('cause.sent', { batch })}`, identity),
    toLabel(SENDING_ROWS.ack, ack, `2. ${formatOutcome(message, t, 'responseLost')}`),
    toLabel(SENDING_ROWS.retry, retry, `3. ${t('cause.sentAgain', { batch })}`, identity),
  ];
  return isResent
    ? { lines: [first, ack, retry], labels }
    : { lines: [first, ack], labels: labels.slice(0, 2) };
}

function drawResponse(curve: Curve, outcome: 'responseLost' | 'responseHeld'): ConnectorLine {
  const isLost = outcome === 'responseLost';
  const colour = isLost ? 'status-aborted' : 'status-open';
  return { curve: cutCurve(curve, 0.5), colour, end: isLost ? 'cross' : 'bar', isDashed: true };
}

/** Draws a link with its label above, on or below it, where that covers none of the other curves. */
function drawLabelled(link: SystemLink & LinkStyle, curve: Curve, others: readonly Curve[], t: Translate) {
  const { message } = link;
  const line = drawLine(link, curve, link.colour);
  const { x, y } = cutCurve(curve, 0.5)[3];
  const text = link.text ?? listLabelLines(link, t);
  const height = text.length * LINE_HEIGHT + LABEL_PADDING;
  const response = [message?.outcome, message?.previousOutcome].find(
    (outcome) => outcome === 'responseLost' || outcome === 'responseHeld',
  );
  const stopsMidway = response !== undefined || line.curve[3].x === x;
  const isAbove = stopsMidway || Math.abs(curve[3].y - curve[0].y) < FLAT_RISE_MAX;
  const toLabel = (top: number): ConnectorLabel => ({ x, y: top, height, lines: text, colour: line.colour });
  const [above, centred, below] = [y - height - CLEARANCE, y - height / 2, y + CLEARANCE];
  const preferred = toLabel(isAbove ? above : centred);
  const along = [0.25, 0.75]
    .map((share) => cutCurve(curve, share)[3])
    .map((point) => ({ ...toLabel(point.y - height / 2), x: point.x }));
  const candidates = stopsMidway
    ? []
    : [preferred, toLabel(centred), ...along, toLabel(above), toLabel(below)];
  const labels = [candidates.find((label) => !others.some((other) => covers(label, other))) ?? preferred];
  if (message === null || response === undefined) return { lines: [line], labels };
  // Time runs downwards, so the response to an earlier attempt is above the retry.
  const isEarlier = response !== message.outcome;
  const back = drawResponse(reverseCurve(curve, (isEarlier ? -2 : 2) * CLEARANCE), response);
  const backHeight = LINE_HEIGHT + LABEL_PADDING;
  const backY = isEarlier ? y - 3 * CLEARANCE - backHeight : y + 3 * CLEARANCE;
  const lines = [formatOutcome(message, t, response)];
  return {
    lines: [line, back],
    labels: [
      toLabel(isEarlier ? below : above),
      { x, y: backY, height: backHeight, lines, colour: back.colour },
    ],
  };
}

/** Moves the epoch to a line of its own if it would otherwise be truncated. */
function wrapMessage(text: string): string[] {
  return text.length > LINE_CHARACTERS_MAX ? text.split(/, (?=e\d+$)/) : [text];
}

function listLabelLines({ kind, message, rate }: SystemLink, t: Translate): string[] {
  if (kind === 'revoked') return [t('message.revoked')];
  if (message === null || isRoutine(message)) {
    if (rate) return [formatRate(rate, t)];
    return message ? wrapMessage(formatMessage(message, t)) : [];
  }
  return [
    ...wrapMessage(formatMessage(message, t)),
    ...(message.previousOutcome ? [t('message.retry')] : []),
    ...(message.outcome.startsWith('response') ? [] : [formatOutcome(message, t)]),
  ];
}
