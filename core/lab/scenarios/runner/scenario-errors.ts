/** Thrown when a scenario cannot continue, for example because an expected event did not occur. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}
