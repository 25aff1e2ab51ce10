/** Makes 30-second timers, such as the start-up timeout, fire immediately. */
const later = globalThis.setTimeout;

globalThis.setTimeout = (task, ms, ...args) => later(task, ms === 30_000 ? 0 : ms, ...args);
