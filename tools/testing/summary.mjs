/** Prints the end of a test run: where the time went, and what failed. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../set-up.mjs';

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

const fromVitest = (report) => ({
  passed: report.numPassedTests,
  failed: report.numFailedTests,
  skipped: report.numPendingTests,
  failures: report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => [
        `${relative(root, name)}: ${fullName}`,
        failureMessages[0],
      ]),
  ),
  files: report.testResults.map(({ name, startTime, endTime }) => ({
    name: relative(root, name),
    seconds: (endTime - startTime) / 1000,
  })),
});

const specsIn = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsIn)];
const resultsOf = ({ tests }) => tests.flatMap(({ results }) => results);

const fromPlaywright = ({ config, stats, suites }) => ({
  passed: stats.expected,
  failed: stats.unexpected,
  skipped: stats.skipped,
  failures: suites
    .flatMap(specsIn)
    .filter(({ ok }) => !ok)
    .map((spec) => {
      const { message, location = spec } = resultsOf(spec)[0]?.error ?? {};
      return [`${basename(location.file)}:${location.line}: ${spec.title}`, message];
    }),
  files: suites.map((suite) => ({
    name: relative(root, join(config.rootDir, suite.file)),
    seconds:
      sum(
        specsIn(suite)
          .flatMap(resultsOf)
          .map(({ duration }) => duration),
      ) / 1000,
  })),
});

const readReports = (folder) =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')))
    .map((report) => ('stats' in report ? fromPlaywright(report) : fromVitest(report)));

export function printTimes(title, rows) {
  if (rows.length < 2) return;
  console.log(`\n${title}`);
  for (const { name, seconds } of rows) console.log(`${seconds.toFixed(0).padStart(6)} s  ${name}`);
}

/** Prints the slowest files, the steps' times, the first failures and the numbers of tests. */
export function printSummary(results, reportFolder) {
  const reports = readReports(reportFolder);
  const files = reports.flatMap((report) => report.files);
  printTimes('The slowest files', files.toSorted((a, b) => b.seconds - a.seconds).slice(0, 20));
  printTimes('The steps', results);
  for (const [test, message = ''] of reports.flatMap((report) => report.failures).slice(0, 5))
    console.log(`\nFAILED ${test}\n${stripVTControlCharacters(message).slice(0, 400)}`);
  const count = (state) => sum(reports.map((report) => report[state]));
  const failed = Math.max(count('failed'), results.filter(({ hasPassed }) => !hasPassed).length);
  console.log(`\n${Math.round(process.uptime())} s`);
  console.log(`${count('passed')} passed, ${failed} failed, ${count('skipped')} skipped`);
}

/** Names the steps that failed. If there are any, the process will exit with 1. */
export function reportFailures(results) {
  const failed = results.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name);
  if (failed.length === 0) return;
  console.error(`\nFailed: ${failed.join('; ')}`);
  process.exitCode = 1;
}
