import fs from 'node:fs';

/** Writes test results to the file named by `TEST_REPORT`. Vitest's own JSON reporter omits skip reasons. */
export default class ResultReporter {
  onTestRunEnd(modules) {
    fs.writeFileSync(process.env.TEST_REPORT, JSON.stringify(modules.flatMap(collectResults)));
  }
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
