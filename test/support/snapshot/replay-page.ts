import { readFileSync } from 'node:fs';
import type { Replay } from '#core/lab-api/views/replay-views.ts';

/** Matches the JSON in a replay page. */
export const REPLAY_DATA = /(?<=<script type="application\/json" id="replay">)[^<]*(?=<\/script>)/;

/** Returns the data of an exported replay page. */
export function readReplayPage(path: string): Replay {
  return JSON.parse(REPLAY_DATA.exec(readFileSync(path, 'utf8'))?.[0] ?? '');
}
