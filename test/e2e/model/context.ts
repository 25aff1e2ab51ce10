import type { SeededRandom } from '#core/base/seeded-random.ts';
import type { LabFixture } from '../lab-fixture.ts';
import type { LabPage } from '../pages/lab-page.ts';
import type { Ledger } from './ledger.ts';
import type { ReferenceClient } from './reference-client.ts';
import type { PageHistory } from './rewind.ts';

/** The state of one run. */
export interface ModelContext {
  readonly ui: LabPage;
  readonly lab: LabFixture;
  readonly client: ReferenceClient;
  readonly ledger: Ledger;
  readonly history: PageHistory;
  readonly random: SeededRandom;
}

/** A step that operates the page or an external client and updates the ledger. */
export interface ModelAction {
  readonly name: string;
  /** Relative probability; false if the action is not possible in the current state. */
  readonly weight: number | false;
  readonly run: () => Promise<void>;
}
