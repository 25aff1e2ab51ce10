import { createContext } from 'svelte';
import type { AnalyzedClientType, ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';
import type { ClientProfile } from '#core/config/client/client-profile.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';

const DEBOUNCE_MS = 150;
const STORAGE_KEYS = { producer: 'fencepost.properties', consumer: 'fencepost.properties.consumer' } as const;

const EXAMPLES: { readonly [C in AnalyzedClientType]: string } = {
  producer: `# producer.properties
bootstrap.servers=localhost:9092
acks=1
linger.ms=20
compression.type=zstd
max.in.flight.requests.per.connection=5
`,
  consumer: `# consumer.properties
bootstrap.servers=localhost:9092
group.id=orders
group.protocol=consumer
session.timeout.ms=10000
isolation.level=read_committed
`,
};

function loadSavedText(client: AnalyzedClientType): string {
  try {
    return sessionStorage.getItem(STORAGE_KEYS[client]) ?? EXAMPLES[client];
  } catch {
    return EXAMPLES[client];
  }
}

/** Holds the producer or consumer properties being edited and their analysis for the selected client version. */
export class DoctorStore {
  /** The client type that the properties configure. */
  client: AnalyzedClientType = $state('producer');
  text = $state(loadSavedText('producer'));
  profile: ClientProfile = $state('4.x');
  result: ConfigAnalysis | null = $state.raw(null);
  failure: LabFailure | null = $state.raw(null);
  /** Whether to also list settings that are not set explicitly. */
  showsAll = $state(false);
  readonly #session: LabSession;
  readonly #texts: { [C in AnalyzedClientType]?: string } = {};
  #timer: ReturnType<typeof setTimeout> | undefined;
  #latestRequestId = 0;

  constructor(session: LabSession) {
    this.#session = session;
  }

  setText(text: string): void {
    this.text = text;
    try {
      sessionStorage.setItem(STORAGE_KEYS[this.client], text);
    } catch {
      // Storage is unavailable, so the text will not survive a reload.
    }
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.examine(), DEBOUNCE_MS);
  }

  selectProfile(profile: ClientProfile): void {
    this.profile = profile;
    void this.examine();
  }

  /** Switches between producer and consumer. Each keeps its own text. */
  selectClient(client: AnalyzedClientType): void {
    clearTimeout(this.#timer);
    this.#texts[this.client] = this.text;
    this.client = client;
    this.text = this.#texts[client] ?? loadSavedText(client);
    this.result = null;
    void this.examine();
  }

  /** Analyses the current text. Responses to superseded requests are ignored. */
  async examine(): Promise<void> {
    const requestId = ++this.#latestRequestId;
    try {
      const { text, profile, client } = this;
      const result = await this.#session.call('config.examine', { text, profile, client });
      if (requestId !== this.#latestRequestId) return;
      this.result = result;
      this.failure = null;
    } catch (error) {
      if (requestId === this.#latestRequestId) this.failure = toLabFailure(error);
    }
  }
}

/** Gets and sets the `DoctorStore` in the Svelte context. */
export const [useDoctor, setDoctor] = createContext<DoctorStore>();
