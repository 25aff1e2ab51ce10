import type { Platform } from '#core/base/platform.ts';
import { NodeClock } from './node-clock.ts';
import { NodeDisk } from './node-disk.ts';
import { NodeNetwork } from './node-network.ts';
import { NodeRandom } from './node-random.ts';
import { collectGarbage } from './v8-settings.ts';

/** Creates a `Platform` backed by the real clock, file system, network and random number generator. */
export function createNodePlatform(): Platform {
  return {
    clock: new NodeClock(),
    disk: new NodeDisk(),
    network: new NodeNetwork(),
    random: new NodeRandom(),
    collectGarbage,
  };
}
