/** English text for the replay of a log snapshot. */
export const replayEn = {
  'replay.narration': 'Narration',
  'replay.steps': 'Steps',
  'replay.back': 'Back',
  'replay.next': 'Next',
  'replay.restart': 'Replay from the start',
  'replay.partial': 'Some steps of the original run are not included.',
  'replay.noLogs': 'This file has no logs, so only recorded writes are drawn.',
  'replay.partway': 'Partway through step {step}',
  'replay.partway.body':
    'The diagram shows the position on the timeline. At the end of this step: {headline}',
  'replay.notes': 'Author’s notes',
  'replay.record': '{partition}, offset {offset}',
  'replay.empty': 'Nothing to replay',
  'replay.empty.noHistory': 'This log snapshot has no recorded events.',
  'replay.empty.noSteps': 'The recorded events include no write, fault or process change to narrate.',
  'replay.openLogs': 'Open Logs',
  'keys.replay': 'next and previous step of a replay or a presentation',
};
