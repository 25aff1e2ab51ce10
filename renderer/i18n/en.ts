import { appEn } from '../app/en.ts';
import { drawingsEn } from '../drawings/en.ts';
import { hexViewEn } from '../drawings/hex-view/en.ts';
import { producerDiagramEn } from '../drawings/producer/en.ts';
import { replicaEn } from '../drawings/replica/en.ts';
import { segmentsEn } from '../drawings/segments/en.ts';
import { sequenceEn } from '../drawings/sequence/en.ts';
import { systemEn } from '../drawings/system/en.ts';
import { challengeEn } from '../features/challenge/en.ts';
import { courseEn } from '../features/course/en.ts';
import { demoEn } from '../features/demo/en.ts';
import { doctorEn } from '../features/doctor/en.ts';
import { findingsEn } from '../features/doctor/state/en.ts';
import { faultsEn } from '../features/faults/en.ts';
import { glossaryEn } from '../features/glossary/en.ts';
import { groupsEn } from '../features/groups/en.ts';
import { imagesEn } from '../features/images/en.ts';
import { logsEn } from '../features/logs/en.ts';
import { processesEn } from '../features/processes/en.ts';
import { requestsEn } from '../features/requests/en.ts';
import { clientsEn } from '../features/sandbox/clients/en.ts';
import { compareEn } from '../features/sandbox/compare/en.ts';
import { copyEn } from '../features/sandbox/copy/en.ts';
import { diagramsEn } from '../features/sandbox/diagrams/en.ts';
import { sandboxEn } from '../features/sandbox/en.ts';
import { recipesEn } from '../features/sandbox/recipes/en.ts';
import { rerunBarEn } from '../features/sandbox/rerun/bar/en.ts';
import { rerunDialogEn } from '../features/sandbox/rerun/dialog/en.ts';
import { whatIfEn } from '../features/sandbox/what-if/en.ts';
import { settingsEn } from '../features/settings/en.ts';
import { snapshotsEn } from '../features/snapshots/en.ts';
import { sourcesEn } from '../features/sources/en.ts';
import { storyEn } from '../features/story/en.ts';
import { momentsEn } from '../features/story/moments/en.ts';
import { presenterEn } from '../features/story/presenter/en.ts';
import { replayEn } from '../features/story/replay/en.ts';
import { timelineEn } from '../features/timeline/en.ts';
import { transactionsEn } from '../features/transactions/en.ts';
import { verifyEn } from '../features/verify/en.ts';
import { replayPageEn } from '../replay-page/en.ts';
import { uiEn } from '../ui/en.ts';
import { termsEn } from '../ui/terms/en.ts';

/** The English catalogues of all features. See `formatMessage` for the syntax. */
export const en = {
  ...appEn,
  ...uiEn,
  ...drawingsEn,
  ...hexViewEn,
  ...challengeEn,
  ...demoEn,
  ...diagramsEn,
  ...segmentsEn,
  ...sequenceEn,
  ...systemEn,
  ...doctorEn,
  ...findingsEn,
  ...faultsEn,
  ...termsEn,
  ...glossaryEn,
  ...settingsEn,
  ...groupsEn,
  ...imagesEn,
  ...replayEn,
  ...requestsEn,
  ...processesEn,
  ...logsEn,
  ...clientsEn,
  ...recipesEn,
  ...presenterEn,
  ...compareEn,
  ...copyEn,
  ...rerunBarEn,
  ...whatIfEn,
  ...rerunDialogEn,
  ...producerDiagramEn,
  ...replayPageEn,
  ...replicaEn,
  ...sandboxEn,
  ...courseEn,
  ...snapshotsEn,
  ...sourcesEn,
  ...storyEn,
  ...momentsEn,
  ...timelineEn,
  ...transactionsEn,
  ...verifyEn,
} as const;

/** Name of a message. */
export type MessageKey = keyof typeof en;
