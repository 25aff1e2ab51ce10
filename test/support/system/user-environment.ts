/**
 * Returns environment variables that move the per-user data folder below `home` on every system, away from the real one.
 * They also select English, because on Linux `LANGUAGE` overrides Electron's `--lang`.
 */
export function createUserEnvironment(home: string): { readonly [name: string]: string } {
  return {
    HOME: home,
    USERPROFILE: home,
    LOCALAPPDATA: '',
    XDG_DATA_HOME: '',
    FENCEPOST_DATA: '',
    LANGUAGE: 'en_US',
  };
}
