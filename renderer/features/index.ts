import type { FeatureFactory } from '../app/feature.ts';
import { createNavigationFeature, createShellFeature } from '../app/shell/feature.ts';
import { createCourseFeature } from './course/feature.ts';
import { createDemoFeature } from './demo/feature.ts';
import { createDoctorFeature } from './doctor/feature.ts';
import { createFaultsFeature } from './faults/feature.ts';
import { createGlossaryFeature } from './glossary/feature.ts';
import { createGroupsFeature } from './groups/feature.ts';
import { createLogsFeature } from './logs/feature.ts';
import { createProcessesFeature } from './processes/feature.ts';
import { createRequestsFeature } from './requests/feature.ts';
import { createCompareFeature } from './sandbox/compare/feature.ts';
import { createDiagramsFeature } from './sandbox/diagrams/feature.ts';
import { createSandboxFeature } from './sandbox/feature.ts';
import { createNextActionFeature } from './sandbox/next/feature.ts';
import { createRerunDialogFeature } from './sandbox/rerun/dialog/feature.ts';
import { createWhatIfFeature } from './sandbox/what-if/feature.ts';
import { createSettingsFeature } from './settings/feature.ts';
import { createSnapshotsFeature } from './snapshots/feature.ts';
import { createSourcesFeature } from './sources/feature.ts';
import { createPresenterFeature } from './story/presenter/feature.ts';
import { createReplayFeature } from './story/replay/feature.ts';
import { createTimelineFeature } from './timeline/feature.ts';
import { createTransactionsFeature } from './transactions/feature.ts';
import { createVerifyFeature } from './verify/feature.ts';

/** All features, in the order of the palette and the shortcuts dialog. If two shortcuts apply, the earlier one runs. */
export const FEATURES: readonly FeatureFactory[] = [
  createNavigationFeature,
  createPresenterFeature,
  createDemoFeature,
  createProcessesFeature,
  createFaultsFeature,
  createSandboxFeature,
  createWhatIfFeature,
  createNextActionFeature,
  createCompareFeature,
  createRerunDialogFeature,
  createReplayFeature,
  createDiagramsFeature,
  createSourcesFeature,
  createLogsFeature,
  createTransactionsFeature,
  createGlossaryFeature,
  createCourseFeature,
  createDoctorFeature,
  createSnapshotsFeature,
  createGroupsFeature,
  createRequestsFeature,
  createVerifyFeature,
  createSettingsFeature,
  createTimelineFeature,
  createShellFeature,
];
