/** Lets a drawing open its omitted records in Logs. It is a Svelte context, because drawings cannot call the lab. */

import { getContext, setContext } from 'svelte';
import type { TopicPartition } from '#core/base/topic-partition.ts';

/** Returns the function that opens an offset in Logs, or undefined where there is no Logs, as on a slide or an exported page. */
type GetOpener = () => ((log: TopicPartition, offset: number) => unknown) | undefined;

const KEY = Symbol('log opener');

/** Sets the opener of a component's descendants. Call it during component initialisation. */
export function setLogOpener(getOpener: GetOpener): void {
  setContext(KEY, getOpener);
}

/** Returns a function that creates the click handler for an offset, if Logs is available. Call it during component initialisation. */
export function useLogOpener(): (log: TopicPartition, offset: number) => (() => void) | undefined {
  const getOpener = getContext<GetOpener | undefined>(KEY);
  return ({ topic, partition }, offset) => {
    const open = getOpener?.();
    return open && (() => open({ topic, partition }, offset));
  };
}
