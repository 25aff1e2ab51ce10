import type { Page } from '@playwright/test';

/** The state that `installProbe` keeps in a page. */
interface Probe {
  pendingCalls: number;
  /** The longest time for which the page's thread was blocked or a query was pending. */
  longestStallMs: number;
  readonly problems: string[];
  /** Resolves when no call is pending and the page has been drawn. */
  settle(): Promise<void>;
}

type ProbedWindow = typeof globalThis & { probe: Probe };

/** Runs in the page before its scripts. */
function installProbe(): void {
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  const probe: Probe = {
    pendingCalls: 0,
    longestStallMs: 0,
    problems: [],
    async settle() {
      do await nextFrame();
      while (probe.pendingCalls > 0);
      await nextFrame();
      if (probe.pendingCalls > 0) return probe.settle();
      if (document.body.textContent?.includes('This panel could not be displayed'))
        probe.problems.push('a panel could not be displayed');
    },
  };
  (globalThis as ProbedWindow).probe = probe;
  const recordStall = (sinceMs: number) => {
    probe.longestStallMs = Math.max(probe.longestStallMs, performance.now() - sinceMs);
  };
  let beatMs = performance.now();
  setInterval(() => {
    recordStall(beatMs);
    beatMs = performance.now();
  }, 20);
  globalThis.WebSocket = class extends WebSocket {
    readonly #calls = new Map<number, { readonly name: string; readonly sentAtMs: number }>();

    constructor(url: string | URL) {
      super(url);
      this.addEventListener('message', ({ data }) => {
        const { kind, id, failure } = JSON.parse(data);
        const call = this.#calls.get(id);
        if (kind !== 'response' || call === undefined) return;
        probe.pendingCalls--;
        // Opening and exporting are jobs with a progress bar.
        if (!call.name.startsWith('snapshots.')) recordStall(call.sentAtMs);
        if (['INTERNAL_ERROR', 'FAILED'].includes(failure?.code))
          probe.problems.push(`${call.name} failed: ${failure.message.slice(0, 200)}`);
        this.#calls.delete(id);
      });
    }

    override send(data: string): void {
      const { kind, id, name } = JSON.parse(data);
      if (kind === 'call')
        probe.pendingCalls = this.#calls.set(id, { name, sentAtMs: performance.now() }).size;
      super.send(data);
    }
  };
}

/** Operates a page whose contents are unknown, and records its errors and its longest stall. */
export class PageProbe {
  readonly page: Page;
  readonly #errors: string[] = [];

  private constructor(page: Page) {
    this.page = page;
    page.on('pageerror', (error) => this.#errors.push((error.stack ?? error.message).slice(0, 500)));
  }

  /** Call it before the page loads. */
  static async install(page: Page): Promise<PageProbe> {
    await page.addInitScript(installProbe);
    return new PageProbe(page);
  }

  /** Waits until no call is pending and the page has been drawn. */
  settle(): Promise<void> {
    return this.page.evaluate(() => (globalThis as ProbedWindow).probe.settle());
  }

  async press(key: string): Promise<void> {
    await this.page.keyboard.press(key);
    await this.settle();
  }

  /** Clicks evenly spaced elements that match a CSS selector, beginning with the last. */
  clickSample(selector: string, count: number): Promise<void> {
    return this.page.evaluate(
      async ([selector, count]) => {
        for (let index = 0; index < count; index++) {
          const all = document.querySelectorAll(selector);
          if (index >= all.length) return;
          const element =
            all[all.length - 1 - Math.floor((index * all.length) / Math.min(count, all.length))];
          element?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
          await (globalThis as ProbedWindow).probe.settle();
        }
      },
      [selector, count] as const,
    );
  }

  /** Returns the problems and the longest stall since the previous call. */
  async takeReport(): Promise<{ readonly problems: readonly string[]; readonly stallMs: number }> {
    const { problems, stallMs } = await this.page.evaluate(() => {
      const { probe } = globalThis as ProbedWindow;
      const stallMs = probe.longestStallMs;
      probe.longestStallMs = 0;
      return { problems: probe.problems.splice(0), stallMs };
    });
    return { problems: [...new Set([...this.#errors.splice(0), ...problems])], stallMs };
  }
}
