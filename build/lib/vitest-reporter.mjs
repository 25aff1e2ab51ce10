import fs from 'node:fs';

/** Writes test results to the file named by `TEST_REPORT`. Vitest's own JSON reporter omits skip reasons. */
export default class ResultReporter {
  onTestRunEnd(modules, unhandledErrors) {
    const results = [...modules.flatMap(collectResults), ...unhandledErrors.map(describeUnhandled)];
    fs.writeFileSync(process.env.TEST_REPORT, JSON.stringify(results));
  }
}

/** Vitest prints such an error when its phase ends, which is too early for a log that keeps only its last lines. */
function describeUnhandled({ message, stack, cause, VITEST_TEST_PATH: file, VITEST_TEST_NAME: test }) {
  return {
    name: ['an unhandled error', file, test].filter(Boolean).join(': '),
    status: 'failed',
    error: cause?.stack ?? stack ?? message,
  };
}

function collectResults(module) {
  const file = module.relativeModuleId;
  // Import errors and failed hooks belong to no single test.
  const suiteErrors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
  const tests = [...module.children.allTests()];
  return [
    ...suiteErrors.map(({ message }) => ({ name: `${file}: ${message.split('\n')[0]}`, status: 'failed' })),
    ...tests.map((test) => {
      const { state, note, errors } = test.result();
      return {
        name: `${file}: ${test.fullName}`,
        file,
        // The tests' own durations omit their suites' hooks, and overlap if they are concurrent.
        durationMs: module.diagnostic().duration / tests.length,
        status: state === 'pending' ? 'failed' : state,
        reason: note ?? `tests in ${file} did not run`,
        error: errors?.[0]?.message,
      };
    }),
  ];
}
