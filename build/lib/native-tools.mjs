/** Explains why a tool's native code cannot be loaded. The tools' own message hides the cause, and advises deleting the lock file. */

const MISSING_MODULE = /Cannot find (module|package|native binding)|is not bundled/;

/** Imports a package that has native code. Returns the cause of a failure with what to do, or undefined if it loads. */
export async function findLoadFailure(name) {
  try {
    await import(name);
    return undefined;
  } catch (error) {
    // The loader tries several files, and chains their errors. The chain ends in null or undefined.
    let cause = error;
    while (MISSING_MODULE.test(cause?.message ?? '')) cause = cause.cause;
    if (!cause)
      return `${name} is not completely installed for ${process.platform} ${process.arch}. npm omits a native package without an error if it cannot download it. Check your connection to the npm registry, delete the node_modules folder and run the command again`;
    const remedy =
      process.platform === 'win32'
        ? 'Install the Microsoft Visual C++ Redistributable. If Smart App Control or another policy blocks the file, run Fencepost in WSL'
        : 'Check that this system allows programs to run from this folder';
    return `the native code of ${name} could not be loaded (${cause.message.replace(/\s+/g, ' ').trim()}). ${remedy}`;
  }
}

/** Exits with an error message unless Vite, which builds and tests the project, can run. */
export async function requireVite() {
  // Vite loads its CSS minifier only in the middle of a build.
  const failure = (await findLoadFailure('vite')) ?? (await findLoadFailure('lightningcss'));
  if (failure === undefined) return;
  console.error(`Fencepost cannot be built or tested: ${failure}.`);
  process.exit(1);
}
