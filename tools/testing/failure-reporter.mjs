/** A Vitest reporter that prints each failure at once. Vitest's own wait for the end of the run. */
export default class FailureReporter {
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state === 'failed') print(`${test.module.relativeModuleId} > ${test.fullName}`, errors);
  }

  onTestSuiteResult(suite) {
    print(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors());
  }

  onTestModuleEnd(module) {
    print(module.relativeModuleId, module.errors());
  }
}

function print(name, errors) {
  for (const { message, diff = '' } of errors)
    console.log(`\nFAILED ${name}\n${message}\n${diff}`.slice(0, 2000));
}
