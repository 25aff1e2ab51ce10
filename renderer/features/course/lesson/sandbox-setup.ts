import type { LessonSetup } from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';

/** Limits the OS processes that the sandbox starts at once. Some lessons run many producers one after another. */
const PRODUCERS_MAX = 4;

/** Returns the part of a run's set-up to recreate in the sandbox. Later instances of a producer are left out, because they would fence the first. */
export function toSandboxSetup({ setup: { topics, producers } }: ScenarioRunView): LessonSetup {
  const ids = producers.map(({ name, topic, transactionalId }) => transactionalId ?? `${name} ${topic}`);
  const firstInstances = [...new Set(ids)].flatMap((id) => producers[ids.indexOf(id)] ?? []);
  return { topics, producers: firstInstances.slice(0, PRODUCERS_MAX) };
}
