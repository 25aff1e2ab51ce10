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
  return [
    ...suiteErrors.map(({ message }) => ({ name: `${file}: ${message.split('\n')[0]}`, status: 'failed' })),
    ...[...module.children.allTests()].map((test) => {
      const { state, note, errors } = test.result();
      return {
        name: `${file}: ${test.fullName}`,
        status: state === 'pending' ? 'failed' : state,
        reason: note ?? `tests in ${file} did not run`,
        error: errors?.[0]?.message,
      };
    }),
  ];
}
