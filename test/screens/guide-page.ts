import fs from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { runCli } from '../support/system/cli.ts';

/** The file name suffix of each language's documents and pictures. */
export const SUFFIXES = { en: '', ko: '.ko' } as const;

/** A language of the user guide. */
export type GuideLanguage = keyof typeof SUFFIXES;

type Role = Parameters<Page['getByRole']>[0];

function readParts(language: GuideLanguage): string[] {
  const file = new URL(`../../docs/guide${SUFFIXES[language]}.md`, import.meta.url);
  return fs.readFileSync(file, 'utf8').split(/^## /m);
}

function listLabels(part: string): string[] {
  return [...new Set(Array.from(part.matchAll(/\*\*(.+?)\*\*/g), ([, label = '']) => label))];
}

/**
 * Page object for following one part of the user guide. Methods take a bold label of the English guide and locate the label at the same
 * position in the guide of the window's language, so both guides must introduce their labels in the same order.
 */
export class GuidePage {
  readonly #page: Page;
  readonly #text: string;
  readonly #labels: ReadonlyMap<string, string | undefined>;
  readonly #unused: Set<string>;

  /** @param heading The part's heading in the English guide. */
  constructor(page: Page, language: GuideLanguage, heading: string) {
    const parts = readParts('en');
    const index = parts.findIndex((part) => part.startsWith(`${heading}\n`));
    this.#page = page;
    this.#text = readParts(language)[index] ?? '';
    const [english, translated] = [listLabels(parts[index] ?? ''), listLabels(this.#text)];
    expect(translated, `the labels in "${heading}"`).toHaveLength(english.length);
    this.#labels = new Map(english.map((label, i) => [label, translated[i]]));
    this.#unused = new Set(english);
  }

  /** The bold labels that the test has not used yet. */
  get unusedLabels(): readonly string[] {
    return [...this.#unused];
  }

  /** Returns a label as this language's guide spells it. Throws if the guide does not contain it. */
  label(english: string): string {
    const label = this.#labels.get(english);
    if (label === undefined) throw new Error(`This part of the guide has no label "${english}"`);
    this.#unused.delete(english);
    return label;
  }

  /** Locates an element whose name starts with a label. A shortcut, hint or value may follow. A recipe's step is ignored. */
  find(role: Role, english: string, parent: Page | Locator = this.#page): Locator {
    return parent
      .getByRole(role, { name: new RegExp(`^${this.label(english)}($|[ :…])`) })
      .and(this.#page.locator(':not([name="recipeStep"])'));
  }

  /** Presses buttons in order. */
  async press(...labels: readonly string[]): Promise<void> {
    for (const label of labels) await this.find('button', label).click();
  }

  /** Locates an area's button in the navigation rail. */
  area(english: string): Locator {
    return this.find('button', english, this.#page.getByRole('navigation').first());
  }

  /** Opens an area, and then one of its tabs if given. */
  async goTo(area: string, tab?: string): Promise<void> {
    await this.area(area).click();
    if (tab !== undefined) await this.find('tab', tab).click();
  }

  /** Returns the part's code block in a programming language. */
  readCode(language: 'js' | 'sh'): string {
    return this.#text.split(`\`\`\`${language}\n`)[1]?.split('\n```')[0] ?? '';
  }

  /**
   * Runs the part's `fencepost` commands, expects success and returns their output.
   *
   * @param mapArgument Replaces an argument, such as a file that must not be written into the repository.
   */
  async runCommands(mapArgument = (argument: string) => argument): Promise<string> {
    let output = '';
    for (const line of this.readCode('sh').split('\n')) {
      const [program, ...args] = line.split(' ');
      expect(program).toBe('fencepost');
      const { status, out, err } = await runCli(...args.map(mapArgument));
      expect(status, err).toBe(0);
      output += out;
    }
    return output;
  }
}
