/**
 * `kubeadm`: makes a machine a control plane or a node, and undoes it. Simplified: etcd is always
 * stacked; feature gates, `--rootfs` and the flags for its log change nothing.
 * Follows cmd/kubeadm/app/cmd.
 */
import type { Process, Program } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { parseFlags } from '../../lib/flags.ts';
import { suggestionsFor } from '../../lib/suggestions.ts';
import type { KubeadmEvent } from '../../trace/setup-records.ts';
import { Call, Refusal } from './commands/call.ts';
import { randomCertificateKey } from './commands/certificates-secret.ts';
import { findCommand, isGroup } from './commands/command-tree.ts';
import {
  listImages,
  migrate,
  printDefaults,
  pullAllImages,
  validateFile,
} from './commands/config.ts';
import { flagsNamed, globalFlags } from './commands/flags.ts';
import { generateRequests } from './commands/generate-csr.ts';
import { helpOf, printCompletion } from './commands/help.ts';
import { init } from './commands/init.ts';
import { join } from './commands/join.ts';
import { reset } from './commands/reset.ts';
import { checkExpiration, printUserKubeconfig, renewCertificates } from './commands/certs.ts';
import { createToken, deleteTokens, listTokens, randomToken } from './commands/token.ts';
import { plan } from './commands/upgrade-plan.ts';
import { upgradeApply, upgradeDiff, upgradeNode } from './commands/upgrade.ts';
import { printVersion } from './commands/version.ts';

type Run = (call: Call) => Coroutine<void> | void;

/** What the commands of the outline do; each finds the phase or certificate that is named below it. */
const runs = (): Readonly<Record<string, Run>> => ({
  'certs certificate-key': (call) => call.say(randomCertificateKey(call)),
  'certs check-expiration': checkExpiration,
  'certs generate-csr': generateRequests,
  'certs renew': renewCertificates,
  completion: printCompletion,
  'config images list': listImages,
  'config images pull': pullAllImages,
  'config migrate': migrate,
  'config print': printDefaults,
  'config validate': validateFile,
  init,
  join,
  'kubeconfig user': printUserKubeconfig,
  reset,
  'token create': createToken,
  'token delete': deleteTokens,
  'token generate': (call) => call.say(randomToken(call.process)),
  'token list': listTokens,
  'upgrade apply': upgradeApply,
  'upgrade diff': upgradeDiff,
  'upgrade node': upgradeNode,
  'upgrade plan': plan,
  version: printVersion,
});

/** Runs a command, and tells history how it has ended: by Ctrl-C, too. */
function* runToEnd(run: Run, call: Call): Coroutine {
  let end: KubeadmEvent = { event: 'end', outcome: 'interrupted' };
  try {
    const running = run(call);
    if (running !== undefined) yield* running;
    end = { event: 'end', outcome: 'done' };
  } catch (problem) {
    end = { event: 'end', outcome: 'failed', problem: textOf(problem as Error) };
    throw problem;
  } finally {
    call.trace(end);
  }
}

function* obey(process: Process): Coroutine {
  const isHelp = process.args[1] === 'help';
  const line = process.args.slice(isHelp ? 2 : 1);
  const command = findCommand(line);
  const { path, flags, argument, below } = command;
  const words = parseFlags(line, flagsNamed([...flags, ...globalFlags]), 'kubeadm');
  if (isHelp || words.wantsHelp || words.args.length === 0) return process.print(helpOf(command));
  const extra = words.args[path.split(' ').length - 1];
  if (extra !== undefined && argument === undefined) {
    const names = path === 'kubeadm' ? below.map(({ name }) => name) : [];
    throw new Refusal(`unknown command "${extra}" for "${path}"${suggestionsFor(extra, names)}`);
  }
  const [, run] = Object.entries(runs()).find(([name]) => path.startsWith(`kubeadm ${name}`)) ?? [];
  if (run === undefined || isGroup(command)) {
    process.print(`${helpOf(command)}\n`);
    throw new Refusal('error: subcommand is required');
  }
  yield* runToEnd(run, new Call(process, words));
}

/** The program. */
export const kubeadm: Program = {
  name: 'kubeadm',
  *main(process) {
    try {
      yield* obey(process);
      return 0;
    } catch (problem) {
      if (!(problem instanceof Refusal) && !(problem instanceof CommandError)) throw problem;
      process.printError(
        `${textOf(problem)}\nTo see the stack trace of this error execute with --v=5 or higher\n`,
      );
      return 1;
    }
  },
};

/** kubectl's flags are read by the same rules, and complained of in two lines. */
const textOf = ({ message }: Error): string =>
  message.replace(/^error: (unknown|flag|invalid|bad)/, '$1').replace(/\nSee '.*$/s, '');
