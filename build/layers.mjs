/** Layering rules: a folder may import only from itself and from the folders listed for it. */
const protocolAndBelow = ['core/base', 'core/protocol', 'core/config', 'core/events'];

export const LAYERS = {
  'core/base': [],
  'core/protocol': ['core/base'],
  'core/config': ['core/base'],
  'core/events': ['core/base', 'core/protocol'],
  'core/format': ['core/base', 'core/protocol'],
  'core/history': ['core/base', 'core/protocol', 'core/events'],
  'core/log': [...protocolAndBelow, 'core/format'],
  'core/inspect': ['core/base', 'core/protocol', 'core/format'],
  'core/coordinator': protocolAndBelow,
  'core/faults': protocolAndBelow,
  'core/snapshot': [...protocolAndBelow, 'core/format', 'core/log', 'core/inspect', 'core/lab-api'],
  'core/broker': [...protocolAndBelow, 'core/format', 'core/log', 'core/coordinator'],
  'core/client': protocolAndBelow,
  'core/lab-api': ['core/base', 'core/protocol', 'core/events'],
  'core/platform': ['core/base'],
  'core/sim': ['core/base'],
  'core/checks': ['core/base', 'core/protocol', 'core/lab-api'],
  'core/doctor': ['core/base', 'core/protocol', 'core/format', 'core/inspect', 'core/lab-api'],
  'core/challenge': [
    ...protocolAndBelow,
    'core/sim',
    'core/history',
    'core/faults',
    'core/broker',
    'core/client',
    'core/checks',
    'core/lab-api',
  ],
  'core/lab': [
    ...protocolAndBelow,
    'core/challenge',
    'core/sim',
    'core/history',
    'core/faults',
    'core/format',
    'core/log',
    'core/coordinator',
    'core/broker',
    'core/client',
    'core/inspect',
    'core/snapshot',
    'core/lab-api',
    'core/doctor',
  ],
  'core/course': [
    'core/base',
    'core/protocol',
    'core/format',
    'core/config',
    'core/events',
    'core/inspect',
    'core/client',
    'core/lab-api',
    'core/lab',
  ],
  'core/verify': [
    'core/course',
    'core/base',
    'core/protocol',
    'core/events',
    'core/history',
    'core/faults',
    'core/client',
    'core/checks',
    'core/sim',
    'core/lab-api',
    'core/lab',
  ],
  'core/host': [
    'core/verify',
    'core/base',
    'core/events',
    'core/platform',
    'core/log',
    'core/broker',
    'core/client',
    'core/config',
    'core/inspect',
    'core/snapshot',
    'core/lab',
    'core/lab-api',
    'core/course',
  ],
  'core/cli': [
    ...protocolAndBelow,
    'core/verify',
    'core/faults',
    'core/format',
    'core/history',
    'core/platform',
    'core/log',
    'core/broker',
    'core/client',
    'core/inspect',
    'core/snapshot',
    'core/lab',
    'core/lab-api',
    'core/host',
    'core/course',
    'core/doctor',
  ],
  electron: ['core/host', 'core/lab-api'],
  renderer: ['core/lab-api'],
};

/** The entries of core/lab, lowest first. Each may import only itself and earlier ones, also for types. */
export const LAB_ORDER = [
  'storage/',
  'cluster/',
  'clients/',
  'recording/',
  'backends/',
  'views/',
  'diagnosis/',
  'sandbox/',
  'recorder/',
  'result/',
  'runs/',
  'notes/',
  'sources/',
  'export/',
  'lab.ts',
  'commands/',
  'calls/',
  'serve-window.ts',
  'player/',
];

/** Folders from which a layer may additionally import with `import type`. */
export const TYPE_ONLY_IMPORTS = {
  'core/lab-api': ['core/config', 'core/history', 'core/inspect/views'],
  renderer: ['core/config', 'core/inspect/views'],
};

/** Folders that may import Node's built-in modules. */
export const NODE_FOLDERS = ['core/platform', 'core/host', 'core/cli', 'electron'];

/** Files outside core/lab-api that the renderer may import: utilities, texts, and Kafka's names, errors and commands. */
export const RENDERER_SHARED_FILES =
  /^core\/(base\/(bounded-map|disk-error|escape-unprintable|external-process|find-first-index|format-message|free-name|java-hash|join-first|known|lso-blocker|message|preview-among|quote-for-shell|same-producer|task|topic-partition|user-text)|config\/client\/implemented-keys|course\/(example-comments|excerpts)|doctor\/(errors\/parse-error-text|kafka-commands)|format\/(file-names|record-content)|protocol\/(errors|internal-topics)|.+-messages)\.ts$/;

/** View code, which projects the history and may not interpret events. The renderer reads them in one file, for invalidation. */
export const VIEW_FILES =
  /^(core\/doctor\/|core\/lab\/(views|diagnosis|calls)\/|core\/lab\/runs\/demo\/(demo-history|narrate|observation)\.ts$|renderer\/(?!app\/connection\/event-batch\.ts$))/;
