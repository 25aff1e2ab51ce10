/** Draws the LSO, high watermark and LEO as flags. The LSO flag has a distinct shape and colour. */
import { drawLine, drawText, type Mark } from '../marks/mark.ts';
import { measureText } from '../marks/text-width.ts';
import type { LaneContext, LaneFlag } from './lane-scene.ts';

const STYLE = { size: 10.5, weight: 600 } as const;
const HEIGHT = 15;

interface FlagPlan {
  readonly key: string;
  readonly terms: readonly ('lso' | 'hw' | 'leo')[];
  readonly offset: number;
  readonly isPennant: boolean;
}

/** Equal offsets share one flag: `LSO = HW = LEO 11`. */
function planFlags(context: LaneContext): FlagPlan[] {
  const { lastStableOffset: lso, highWatermark: hw, logEndOffset: leo } = context.lane;
  const ends: FlagPlan[] =
    hw === leo
      ? [{ key: 'leo', terms: ['hw', 'leo'], offset: leo, isPennant: false }]
      : [
          { key: 'hw', terms: ['hw'], offset: hw, isPennant: false },
          { key: 'leo', terms: ['leo'], offset: leo, isPennant: false },
        ];
  if (lso === leo && hw === leo) {
    return [{ key: 'leo', terms: ['lso', 'hw', 'leo'], offset: leo, isPennant: false }];
  }
  return [{ key: 'lso', terms: ['lso'], offset: lso, isPennant: true }, ...ends];
}

function formatLabel({ terms, offset }: FlagPlan): string {
  return `${terms.join(' = ').toUpperCase()} ${offset}`;
}

/** Positions the offset flags. A flag points left if its label does not fit on the right. */
export function layoutFlags(context: LaneContext, bottom: number): LaneFlag[] {
  if (context.columns.columns.length === 0 && context.lane.logEndOffset === 0) return [];
  const placed = planFlags(context).map((plan) => ({
    plan,
    x: context.columns.getX(plan.offset) - (plan.isPennant ? 3 : 1),
    w: measureText(formatLabel(plan), STYLE) + 12,
  }));
  return placed.map(({ plan, x, w }, index) => {
    const next = placed[index + 1];
    const room = (next ? next.x : context.trackWidth) - x;
    const fliesLeft = w > room && x - w >= 0;
    const text = plan.terms.map((term) => context.t(`term.${term}`)).join('\n');
    const hint = { x: fliesLeft ? x - w : x, width: w, text };
    return { key: plan.key, x, hint, marks: drawFlag(plan, { w, fliesLeft, bottom }) };
  });
}

function drawFlag(
  plan: FlagPlan,
  bounds: { readonly w: number; readonly fliesLeft: boolean; readonly bottom: number },
): Mark[] {
  const { w, bottom, fliesLeft } = bounds;
  const toward = fliesLeft ? -1 : 1;
  const pole: Mark = drawLine([0, 0], [0, bottom], {
    stroke: plan.isPennant ? 'offset-lso' : 'offset-leo',
    width: plan.isPennant ? 1.8 : 1.2,
    ...(plan.isPennant ? {} : { dash: '1 3' }),
    hasRoundCaps: true,
  });
  const background: Mark = plan.isPennant
    ? {
        kind: 'path',
        d: `M0 0h${toward * w}l${-toward * 5} 7.5 ${toward * 5} 7.5h${-toward * w}z`,
        fill: 'offset-lso',
      }
    : { kind: 'path', d: `M0 0.5h${toward * w}v${HEIGHT - 1}h${-toward * w}z`, fill: 'bg-4' };
  return [
    pole,
    background,
    drawText(formatLabel(plan), [fliesLeft ? 6 - w : 6, 11], {
      fill: plan.isPennant ? 'status-on' : 'text-1',
      ...STYLE,
    }),
  ];
}
