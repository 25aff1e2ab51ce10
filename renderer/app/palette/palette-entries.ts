/** One result in the command palette. */

import Binary from '@lucide/svelte/icons/binary';
import Fence from '@lucide/svelte/icons/fence';
import FolderOpen from '@lucide/svelte/icons/folder-open';
import Keyboard from '@lucide/svelte/icons/keyboard';
import Languages from '@lucide/svelte/icons/languages';
import Merge from '@lucide/svelte/icons/merge';
import PanelBottom from '@lucide/svelte/icons/panel-bottom';
import Play from '@lucide/svelte/icons/play';
import Plus from '@lucide/svelte/icons/plus';
import Presentation from '@lucide/svelte/icons/presentation';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import SunMoon from '@lucide/svelte/icons/sun-moon';
import Trash from '@lucide/svelte/icons/trash-2';
import User from '@lucide/svelte/icons/user';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
import { describeProcessState } from '../../features/lab/process/producer-state-labels.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import type { Icon } from '../../ui/icon.ts';
import { AREAS } from '../areas.ts';
import type { LabWindow } from '../lab-window.svelte.ts';
import { AREA_ICONS } from '../shell/area-icons.ts';

export interface PaletteEntry {
  readonly id: string;
  readonly title: string;
  readonly hint: string;
  readonly icon: Icon;
  readonly run: () => void;
}

export interface PaletteGroup {
  readonly id: string;
  readonly title: string;
  readonly entries: readonly PaletteEntry[];
}

const ENTRIES_MAX = 8;

function listCommands(labWindow: LabWindow, text: Translator): readonly PaletteEntry[] {
  const { demo, labStore, panels, settings, layout, opener } = labWindow;
  const labLabel = text.t('area.lab');
  const showDemo = (): void => {
    labWindow.goTo('lab');
    labStore.mode = 'demo';
  };
  const entry = (id: string, title: string, hint: string, icon: Icon, run: () => void): PaletteEntry => ({
    id,
    title,
    hint,
    icon,
    run,
  });
  return [
    entry('play', text.t('demo.play'), labLabel, Play, () => {
      showDemo();
      demo.play();
    }),
    ...([1, 2] as const).map((version) =>
      entry(`reset${version}`, text.t('palette.resetDemo', { version }), labLabel, RotateCcw, () => {
        showDemo();
        void labWindow.restartDemo(version);
      }),
    ),
    entry('lab', text.t('demo.sandbox'), labLabel, Fence, () => {
      labWindow.goTo('lab');
      labStore.mode = 'lab';
    }),
    entry('producer', text.t('lab.addProducer'), labLabel, Plus, () => {
      labWindow.goTo('lab');
      labStore.mode = 'lab';
      panels.openAddProducer();
    }),
    entry('resetLab', text.t('reset.action'), '', Trash, () => panels.openReset()),
    entry('open', text.t('open.action'), text.t('area.logs'), FolderOpen, () => opener.showDialog()),
    entry('timeline', text.t('palette.foldTimeline'), '`', PanelBottom, () =>
      settings.foldTimeline(!layout.isTimelineFolded),
    ),
    entry('present', text.t('demo.present'), 'P', Presentation, () => layout.togglePresenting()),
    entry('theme', text.t('palette.theme'), '', SunMoon, () => settings.toggleTheme()),
    entry('language', text.t('palette.language'), '', Languages, () =>
      settings.setLanguage(settings.language === 'en' ? 'ko' : 'en'),
    ),
    entry('keys', text.t('palette.keys'), '?', Keyboard, () => panels.openShortcuts()),
  ];
}

function listAreas(labWindow: LabWindow, text: Translator): readonly PaletteEntry[] {
  return AREAS.map((area, i) => ({
    id: `area ${area}`,
    title: text.t(`area.${area}`),
    hint: String(i + 1),
    icon: AREA_ICONS[area],
    run: () => labWindow.goTo(area),
  }));
}

function listProducers(labWindow: LabWindow, text: Translator): readonly PaletteEntry[] {
  return labWindow.labStore.processes.value.map((process) => ({
    id: `process ${process.id}`,
    title: `${toProcessLabel(process.id)}  ${process.name}`,
    hint: `${text.t(`workspace.${process.workspace}`)}, ${describeProcessState(process, text.t).label}`,
    icon: User,
    run: () => labWindow.selection.select({ kind: 'process', process: process.id }),
  }));
}

function listTransactionalIds(labWindow: LabWindow): readonly PaletteEntry[] {
  return labWindow.transactions.list.value.map(({ transactionalId, producerId, state }) => ({
    id: `transaction ${transactionalId}`,
    title: transactionalId,
    hint: `PID ${producerId}, ${state}`,
    icon: Merge,
    run: () => void labWindow.openTransaction(transactionalId),
  }));
}

/** Returns an entry for each claim, searchable by ID and text. */
function listClaims(labWindow: LabWindow, text: Translator): readonly PaletteEntry[] {
  return CLAIM_IDS.map((claim) => ({
    id: `claim ${claim}`,
    title: `${claim}  ${labWindow.scenarios.findClaimText(text.language, claim)?.statement ?? ''}`,
    hint: text.t('area.scenarios'),
    icon: AREA_ICONS.scenarios,
    run: () => labWindow.openClaim(claim),
  }));
}

/** Returns an entry that runs each scenario, searchable by title, claim and command-line ID. */
function listScenarios(labWindow: LabWindow, text: Translator): readonly PaletteEntry[] {
  return labWindow.scenarios.list.value.scenarios.map((scenario) => ({
    id: `scenario ${scenario.id}`,
    title: labWindow.scenarios.findScenarioText(text.language, scenario.id)?.title ?? scenario.id,
    hint: [...scenario.claims, scenario.id].join(' '),
    icon: Play,
    run: () => void labWindow.runScenario(scenario.id, null),
  }));
}

/** Returns entries for `@orders-0:17`, or for the last offset with `@orders-0`. */
function listOffsets(labWindow: LabWindow, query: string, text: Translator): readonly PaletteEntry[] {
  const [, name = '', number] = /^@([^:]*)(?::(\d*))?$/.exec(query) ?? [];
  return labWindow.logs.partitions.value
    .filter(
      (item) => `${item.topic}-${item.partition}`.toLowerCase().startsWith(name) && item.logEndOffset > 0,
    )
    .map((item) => {
      const partition = `${item.topic}-${item.partition}`;
      const offset = number === undefined || number === '' ? item.logEndOffset - 1 : Number(number);
      return {
        id: `offset ${partition}`,
        title: text.t('palette.offsetOf', { partition, offset }),
        hint: text.t('area.logs'),
        icon: Binary,
        run: () => void labWindow.openOffset(item, offset),
      };
    });
}

function rank(entry: PaletteEntry, query: string): number {
  const title = entry.title.toLowerCase();
  const hint = entry.hint.toLowerCase();
  if (title === query || hint === query) return 3;
  if (title.startsWith(query)) return 2;
  return title.includes(query) || hint.includes(query) ? 1 : 0;
}

function findMatches(entries: readonly PaletteEntry[], query: string): readonly PaletteEntry[] {
  if (query === '') return entries.slice(0, ENTRIES_MAX);
  return entries
    .map((entry) => ({ entry, rank: rank(entry, query) }))
    .filter((item) => item.rank > 0)
    .sort((a, b) => b.rank - a.rank)
    .map((item) => item.entry)
    .slice(0, ENTRIES_MAX);
}

/**
 * Returns the non-empty result groups for a query. `>` restricts it to commands and `@orders-0:17` goes to an offset.
 * Exact matches rank first, then prefixes, then substrings.
 */
export function searchPalette(
  labWindow: LabWindow,
  input: string,
  text: Translator,
): readonly PaletteGroup[] {
  const query = input.trim().toLowerCase();
  const createGroup = (id: string, title: string, entries: readonly PaletteEntry[]): PaletteGroup => ({
    id,
    title,
    entries,
  });
  const all = query.startsWith('@')
    ? [
        createGroup(
          'offsets',
          text.t('palette.goTo'),
          listOffsets(labWindow, query, text).slice(0, ENTRIES_MAX),
        ),
      ]
    : query.startsWith('>')
      ? [
          createGroup(
            'do',
            text.t('palette.do'),
            findMatches(listCommands(labWindow, text), query.slice(1).trim()),
          ),
        ]
      : [
          createGroup('go', text.t('palette.goTo'), findMatches(listAreas(labWindow, text), query)),
          createGroup('do', text.t('palette.do'), findMatches(listCommands(labWindow, text), query)),
          createGroup(
            'producers',
            text.t('palette.producers'),
            findMatches(listProducers(labWindow, text), query),
          ),
          createGroup(
            'ids',
            text.t('palette.transactions'),
            findMatches(listTransactionalIds(labWindow), query),
          ),
          ...(query === ''
            ? []
            : [
                createGroup(
                  'claims',
                  text.t('area.scenarios'),
                  findMatches([...listClaims(labWindow, text), ...listScenarios(labWindow, text)], query),
                ),
              ]),
        ];
  return all.filter((item) => item.entries.length > 0);
}
