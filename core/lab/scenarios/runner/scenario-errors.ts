/** Thrown when a scenario cannot continue, for example because an expected event did not occur. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}

/** Thrown to stop scenario code after its run was cancelled or has ended. */
export class ScenarioCancelled extends Error {
  override readonly name = 'ScenarioCancelled';
}
