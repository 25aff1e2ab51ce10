import { quoteForShell } from '#core/base/quote-for-shell.ts';
import type { StarterProgram } from '#core/lab-api/course-outline.ts';

/**
 * Returns the command that compiles and runs a program of the starter project, from any working directory.
 * @param directory The project's absolute path. For a Windows path, the command is for both cmd and PowerShell.
 */
export function formatStarterCommand(directory: string, program: StarterProgram, bootstrap: string): string {
  const path = directory.startsWith('/') ? quoteForShell(directory) : `"${directory}"`;
  // PowerShell would split an unquoted option at its first dot.
  return `mvn -q -f ${path} compile exec:java@${program} "-Dbootstrap.servers=${bootstrap}"`;
}
