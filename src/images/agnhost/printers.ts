/** agnhost's commands that print something and exit. */
import { type Process, type Program, sleep } from '../../host/index.ts';
import { resolverConfig } from '../../host/net/resolver.ts';
import { klogHeader } from '../../k8s/client/klog.ts';
import { mounttest } from './mounttest.ts';
import { flagValue } from './options.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

const printer = (text: (process: Process) => string): Program => ({
  name: 'agnhost',
  // oxlint-disable-next-line require-yield -- a coroutine that waits for nothing
  *main(process) {
    process.print(`${text(process)}\n`);
    return 0;
  },
});

const alphabet = 'bcdfghjklmnpqrstvwxz2456789';

/** Prints lines like an API server's log, evenly spread over the requested duration. */
const logsGenerator: Program = {
  name: 'agnhost',
  *main(process) {
    const { random } = process;
    const pick = (words: readonly string[]) => words[random.below(words.length)] ?? '';
    const total = Number(flagValue(process, 'log-lines-total', flagValue(process, 't', '0')));
    const duration = parseGoDuration(flagValue(process, 'run-duration', '0s')) ?? 0;
    for (let id = 0; id < total; id++) {
      const pod = Array.from({ length: 3 + random.below(2) }, () => pick([...alphabet])).join('');
      const url = `/api/v1/namespaces/${pick(['kube-system', 'default', 'ns'])}/pods/${pod}`;
      process.printError(
        `${klogHeader('I', process.site.clock, 1)} logs_generator.go:76] ` +
          `${id} ${pick(['GET', 'POST', 'PUT'])} ${url} ${200 + random.below(400)}\n`,
      );
      yield* sleep(duration / total);
    }
    return 0;
  },
};

export const printers: Readonly<Record<string, Program>> = {
  'entrypoint-tester': printer(({ args }) => `[${args.join(' ')}]`),
  'dns-suffix': printer((process) => resolverConfig(process).search.join(',')),
  'dns-server-list': printer((process) => resolverConfig(process).servers.join(',')),
  'etc-hosts': printer(({ files }) => files.read('/etc/hosts') ?? ''),
  'logs-generator': logsGenerator,
  mounttest,
};
