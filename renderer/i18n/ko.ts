import { appKo } from '../app/ko.ts';
import { hexViewKo } from '../drawings/hex-view/ko.ts';
import { drawingsKo } from '../drawings/ko.ts';
import { producerDiagramKo } from '../drawings/producer/ko.ts';
import { replicaKo } from '../drawings/replica/ko.ts';
import { segmentsKo } from '../drawings/segments/ko.ts';
import { sequenceKo } from '../drawings/sequence/ko.ts';
import { systemKo } from '../drawings/system/ko.ts';
import { challengeKo } from '../features/challenge/ko.ts';
import { courseKo } from '../features/course/ko.ts';
import { demoKo } from '../features/demo/ko.ts';
import { doctorKo } from '../features/doctor/ko.ts';
import { findingsKo } from '../features/doctor/state/ko.ts';
import { faultsKo } from '../features/faults/ko.ts';
import { glossaryKo } from '../features/glossary/ko.ts';
import { groupsKo } from '../features/groups/ko.ts';
import { imagesKo } from '../features/images/ko.ts';
import { logsKo } from '../features/logs/ko.ts';
import { processesKo } from '../features/processes/ko.ts';
import { requestsKo } from '../features/requests/ko.ts';
import { clientsKo } from '../features/sandbox/clients/ko.ts';
import { compareKo } from '../features/sandbox/compare/ko.ts';
import { copyKo } from '../features/sandbox/copy/ko.ts';
import { diagramsKo } from '../features/sandbox/diagrams/ko.ts';
import { sandboxKo } from '../features/sandbox/ko.ts';
import { recipesKo } from '../features/sandbox/recipes/ko.ts';
import { rerunBarKo } from '../features/sandbox/rerun/bar/ko.ts';
import { rerunDialogKo } from '../features/sandbox/rerun/dialog/ko.ts';
import { whatIfKo } from '../features/sandbox/what-if/ko.ts';
import { settingsKo } from '../features/settings/ko.ts';
import { snapshotsKo } from '../features/snapshots/ko.ts';
import { sourcesKo } from '../features/sources/ko.ts';
import { storyKo } from '../features/story/ko.ts';
import { momentsKo } from '../features/story/moments/ko.ts';
import { presenterKo } from '../features/story/presenter/ko.ts';
import { replayKo } from '../features/story/replay/ko.ts';
import { timelineKo } from '../features/timeline/ko.ts';
import { transactionsKo } from '../features/transactions/ko.ts';
import { verifyKo } from '../features/verify/ko.ts';
import { replayPageKo } from '../replay-page/ko.ts';
import { uiKo } from '../ui/ko.ts';
import { termsKo } from '../ui/terms/ko.ts';
import type { MessageKey } from './en.ts';

/** The Korean catalogues of all features. Kafka's state, setting, error and API names are not translated. */
export const ko: { readonly [K in MessageKey]: string } = {
  ...appKo,
  ...uiKo,
  ...drawingsKo,
  ...hexViewKo,
  ...challengeKo,
  ...demoKo,
  ...diagramsKo,
  ...segmentsKo,
  ...sequenceKo,
  ...systemKo,
  ...doctorKo,
  ...findingsKo,
  ...faultsKo,
  ...termsKo,
  ...glossaryKo,
  ...settingsKo,
  ...groupsKo,
  ...imagesKo,
  ...replayKo,
  ...requestsKo,
  ...processesKo,
  ...logsKo,
  ...clientsKo,
  ...recipesKo,
  ...presenterKo,
  ...compareKo,
  ...copyKo,
  ...rerunBarKo,
  ...whatIfKo,
  ...rerunDialogKo,
  ...producerDiagramKo,
  ...replayPageKo,
  ...replicaKo,
  ...sandboxKo,
  ...courseKo,
  ...snapshotsKo,
  ...sourcesKo,
  ...storyKo,
  ...momentsKo,
  ...timelineKo,
  ...transactionsKo,
  ...verifyKo,
};
