/** `helm test`. Follows helm/helm pkg/action/release_testing.go. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { command } from '../command.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import { boolFlag, listFlag } from '../flags.ts';
import { collectErrors, connect, errorsOf } from '../release/cluster.ts';
import { HookRunner, hooksOf, readLog } from '../release/hooks.ts';
import { timeoutFlag } from '../release/options.ts';
import { printRelease } from '../release/print-release.ts';

export const test = command(
  {
    use: 'test [RELEASE]',
    short: 'run tests for a release',
    long: 'Runs the hooks of a release that have the annotation "helm.sh/hook: test".',
    args: [1, 1],
    flags: {
      filter: listFlag("select tests with name=NAME, or exclude them with '!name=NAME'"),
      logs: boolFlag('print the logs of the test Pods'),
      timeout: timeoutFlag,
    },
  },
  function* (helm, [name = ''], { filter, logs, timeout }) {
    const cluster = yield* connect(helm);
    const release = yield* cluster.releases.get(name);
    const hasNames = filter.some((one) => one.startsWith('name='));
    const tests = hooksOf(release, 'test').filter(
      (hook) =>
        (!hasNames || filter.includes(`name=${hook.name}`)) &&
        !filter.includes(`!name=${hook.name}`),
    );
    const options = {
      timeoutMs: parseGoDuration(timeout) ?? 0,
      isServerSide: release.apply_method === 'ssa',
      waits: true,
      skipsHooks: false,
    };
    const runner = new HookRunner(cluster, release, options);
    const problems = yield* errorsOf(runner.run('test', tests));
    yield* cluster.releases.update(release);
    printRelease(helm, release, { hidesNotes: true, isVerbose: helm.settings.DEBUG });
    if (logs) helm.print('\n');
    const pods = logs ? tests.filter(({ kind }) => kind === 'Pod') : [];
    const logProblems = yield* collectErrors(pods, function* (pod) {
      const reading = readLog(
        cluster,
        `/api/v1/namespaces/${release.namespace}/pods/${pod.name}/log`,
      );
      const log = yield* prefixErrors(`unable to get pod logs for ${pod.name}`, reading);
      helm.print(`POD LOGS: ${pod.name}\n${log}\n`);
    });
    yield* runner.tidyUp();
    problems.push(...logProblems);
    if (problems.length > 0) throw new HelmError(problems.join('\n'));
  },
);
