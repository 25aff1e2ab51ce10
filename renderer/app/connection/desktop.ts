/** The API exposed by Electron's preload script. It is absent in a browser. */

export interface DesktopApi {
  /** Path of a file that was dropped or chosen; empty when it has none. */
  readonly pathOf: (file: File) => string;
  /** Shows the native open dialog. Resolves with null if the user cancels. */
  readonly choosePath: (kind: 'file' | 'directory' | 'workingFolder') => Promise<string | null>;
  /** Shows the native save dialog. Resolves with null if the user cancels. */
  readonly chooseTarget: (name: string) => Promise<string | null>;
  /** Shows a path that `chooseTarget` returned in the file manager. Any other path is ignored. */
  readonly showInFolder: (path: string) => void;
  /** Shows the native save dialog and writes an image, a web page or a table, whose extension it adds to `name`. */
  readonly saveText: (name: string, kind: 'svg' | 'html' | 'csv', text: string) => Promise<void>;
  /** Encrypts text to base64 with the system keychain. Resolves with null if there is no secure one. */
  readonly encrypt: (text: string) => Promise<string | null>;
  /** Reverses `encrypt`. Resolves with null if that fails. */
  readonly decrypt: (base64: string) => Promise<string | null>;
  /** Registers a listener for paths opened from the menu, the operating system or a second launch. */
  readonly onOpen: (listener: (path: string) => void) => void;
  /** Registers a listener for a menu item that opens a dialog of the page. */
  readonly onMenu: (item: 'about' | 'export' | 'shortcuts', listener: () => void) => void;
  /** Shows the native save dialog and writes a diagnostics file. `error` is a result of `createErrorReport`. */
  readonly saveDiagnostics: (error: string | null) => Promise<void>;
  /** Enters full screen, or restores the window's earlier state. */
  readonly setPresenting: (isPresenting: boolean) => void;
  /** Registers a listener for the user leaving full screen during a presentation. */
  readonly onLeaveFullScreen: (listener: () => void) => void;
  /** Makes quitting wait, for a few seconds at most, while an edit is on its way to the lab. */
  readonly setEditPending: (isPending: boolean) => void;
  /** Makes quitting ask first, while the page has an edit that could not be stored. */
  readonly setEditRejected: (isRejected: boolean) => void;
  /** Sets the language of the native menu and dialogs. */
  readonly setLanguage: (language: 'en' | 'ko') => void;
}

declare global {
  interface Window {
    readonly fencepost?: DesktopApi;
  }
}

export const desktop: DesktopApi | undefined = globalThis.window?.fencepost;
