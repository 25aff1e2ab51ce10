<script lang="ts">
  /** The layer of connectors above a system diagram, and the messages that travel along them. */

  import type { SystemLink, SystemMessage, SystemView } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useLayers } from '../figure-layers.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import { KEYFRAME_MS } from '../player.svelte.ts';
  import { type Boxes, cutCurve, layoutCurves, toPath } from './connector-layout.ts';
  import { type ConnectorLine, drawCardConnectors, drawConnectors, STOPS } from './connector-marks.ts';
  import type { MessageCard } from './message-cards.ts';
  import { createKeyLabeller, formatMessage, getMessageColour } from './message-labels.ts';
  import type { Focus } from './system-focus.ts';

  interface Props {
    readonly boxes: Boxes;
    readonly view: SystemView;
    readonly cards: readonly MessageCard[];
    readonly focus: Focus;
    readonly isSlide: boolean;
    readonly nowMs: number;
    readonly travelling: readonly SystemMessage[];
  }

  const { boxes, view, cards, focus, isSlide, nowMs, travelling }: Props = $props();
  const { t } = useText();
  const draws = useLayers();
  const getNeighbours = useNeighbours();
  const labelKey = $derived(
    createKeyLabeller(
      getNeighbours(),
      view.links.map(({ message }) => message?.key),
    ),
  );
  const simplify = (message: SystemMessage) => ({
    ...message,
    epoch: draws('producerIds') ? message.epoch : undefined,
    keyLabel: labelKey(message.key, [message.from, message.to]),
  });
  /**
   * Cards take the room of every link but those to consumers. While stepping, each marker has had its card. The connector of a marker
   * swings out to the right, where a slide has its consumers.
   */
  const hasRoom = (link: SystemLink) =>
    cards.length > 0
      ? view.clients.some(({ id, role }) => link.to === `client:${id}` && role === 'consumer')
      : !(link.kind === 'marker' && (isSlide || view.protocol?.hasStops));
  const links = $derived(
    view.links.map(({ rate, message, ...link }) => ({
      ...link,
      message: message && simplify(message),
      // A lesson's script is faster than the program that it describes.
      rate: rate && focus.afterSeq === undefined && rate.untilMs >= nowMs ? rate : null,
    })),
  );
  const { lines, labels } = $derived(drawConnectors(links, boxes, focus, t, view.causes, hasRoom));

  function drawEnd({ curve: [, , control, { x, y }], end }: ConnectorLine): string {
    if (end === 'cross') return `M${x - 6} ${y - 6}l12 12m0 -12l-12 12`;
    if (end === 'bar') return `M${x} ${y - 7}v14m6 0v-14`;
    const direction = Math.sign(control.x - x);
    return end === 'arrow' ? `M${x + 2 * direction} ${y}l${6 * direction} -3v6z` : '';
  }
</script>

<div class="layer" aria-hidden="true">
  <svg aria-hidden="true">
    {#each [...lines, ...drawCardConnectors(cards, boxes)] as line}
      {const colour = $derived(`var(--${line.colour})`)}
      <path
        d={toPath(line.curve)}
        style:stroke={colour}
        stroke-dasharray={line.isDashed ? '5 4' : undefined}
      />
      <path class={line.end} d={drawEnd(line)} style:stroke={colour} style:fill={colour} />
    {/each}
  </svg>
  {#each layoutCurves(travelling, boxes) as { route: message, curve } (message)}
    <div
      class="label travelling truncate"
      style:color="var(--{getMessageColour(message)})"
      style:offset-path="path('{toPath(cutCurve(curve, STOPS[message.outcome]?.[0] ?? 1))}')"
      style:animation-duration="{KEYFRAME_MS}ms"
    >
      {formatMessage(simplify(message), t)}
    </div>
  {:else}
    {#each labels as { x, y, lines: text, colour, isBare }}
      <div
        class={['label', { bare: isBare }]}
        style:left="{x}px"
        style:top="{y}px"
        style:color="var(--{colour})"
      >
        {#each text as line}
          <div class="truncate">{line}</div>
        {/each}
      </div>
    {/each}
  {/each}
</div>

<style>
  .layer,
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: hidden;
    pointer-events: none;
  }
  path {
    fill: none;
    stroke-width: 2;
  }
  .cross,
  .bar {
    stroke-width: 3.2;
  }
  .label {
    position: absolute;
    max-width: calc(var(--link-width) + var(--label-overhang, 36px));
    padding: 2px 6px;
    border: var(--edge) solid;
    border-radius: 10px;
    background: var(--bg-2);
    font-size: var(--label-size, 11.5px);
    font-weight: var(--fw-strong);
    line-height: 14px;
    text-align: center;
    translate: -50%;
  }
  .bare {
    padding: 0;
    border: 0;
    background: none;
  }
  .travelling {
    top: 0;
    left: 0;
    translate: none;
    offset-rotate: 0deg;
    animation: travel ease-in-out forwards;
  }
  @keyframes travel {
    to {
      offset-distance: 100%;
    }
  }
</style>
