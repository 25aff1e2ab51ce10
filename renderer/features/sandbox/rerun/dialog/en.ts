/** English text of the Run again dialog. */
export const rerunDialogEn = {
  'rerunDialog.action': 'Run again',
  'rerunDialog.hint': 'Repeat this run’s steps with real processes',
  'rerunDialog.title': 'Run again: {title}',
  'rerunDialog.description':
    'The steps run in an empty, temporary lab{count, plural, one {} other { with # brokers}}{isTemporary, select, true {, which replaces the temporary lab that you are using} other {}}. {savesRuns, select, true {The current run is saved first, and running clients stop.} other {Running clients stop. This lab does not save runs, so export the current run first if you need it.}} Your own lab keeps its topics, and you can return to it.',
  'rerunDialog.steps': 'Steps',
  'rerunDialog.outcome': 'What happened',
  'rerunDialog.setup': 'set-up',
  'rerunDialog.setup.hint': 'This step creates something that the lab already had when the run began.',
  'rerunDialog.leftOut': 'left out, because step {number} is unticked',
  'rerunDialog.omissions': 'Not repeated',
  'rerunDialog.unplayed':
    'The experiment has not been played from step {number} on, so those steps are not listed. To repeat all of it, open the original run from the Source menu.',
  'rerunDialog.changes': 'Changed: {changes}',
  'rerunDialog.kill':
    'The run stops just before {process} is killed, at the last moment of the row “{moment}”. After its restart, {process} {resends, select, true {sends again what was not confirmed} other {sends again only what was aborted}}.',
  'rerunDialog.firstStop': 'Stop first before step',
  'rerunDialog.stopsHere': 'first stop',
  'rerunDialog.noStop': 'Play to the end',
  'rerunDialog.start': 'Start',
  'rerunDialog.failed': 'The run could not be started again.',
} as const;
