/**
 * `kubeadm`: makes a machine a control plane or a node, and undoes that. Follows
 * cmd/kubeadm/app/cmd.
 *
 * Simplified (kubeadm): etcd always runs on the control plane nodes: there is no external etcd.
 */
import type { Process, Program } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { parseFlags } from '../../lib/flags/flags.ts';
import { suggestionsFor } from '../../lib/suggestions.ts';
import type { KubeadmEvent } from '../../trace/setup-records.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { settingNote } from '../../lib/kubernetes/release-settings.ts';
import { KubeadmCall, KubeadmError } from './commands/call.ts';
import { randomCertificateKey } from './commands/certificates-secret.ts';
import { findCommand, isGroup } from './commands/command-tree.ts';
import {
  listImages,
  migrateConfig,
  printDefaults,
  pullAllImages,
  validateFile,
} from './commands/config.ts';
import { flagsNamed, globalFlagsOf } from './commands/flags.ts';
import { generateRequests } from './commands/generate-csr.ts';
import { helpOf, printCompletion } from './commands/help.ts';
import { init } from './commands/init.ts';
import { join } from './commands/join.ts';
import { reset } from './commands/reset.ts';
import { checkExpiration, printUserKubeconfig, renewCertificates } from './commands/certs.ts';
import { reportFlags, kubeadmFlags, kubeadmFeatureGates } from './commands/settings.ts';
import { createToken, deleteTokens, listTokens, randomToken } from './commands/token.ts';
import { upgradePlan } from './commands/upgrade-plan.ts';
import { upgradeApply, upgradeDiff, upgradeNode } from './commands/upgrade.ts';
import { printVersion } from './commands/version.ts';

type Run = (call: KubeadmCall) => Coroutine<void> | void;

/** The handler of each command. A handler finds its subcommand or phase in the arguments. */
const handlers: Readonly<Record<string, Run>> = {
  'certs certificate-key': (call) => call.println(randomCertificateKey(call)),
  'certs check-expiration': checkExpiration,
  'certs generate-csr': generateRequests,
  'certs renew': renewCertificates,
  completion: printCompletion,
  'config images list': listImages,
  'config images pull': pullAllImages,
  'config migrate': migrateConfig,
  'config print': printDefaults,
  'config validate': validateFile,
  init,
  join,
  'kubeconfig user': printUserKubeconfig,
  reset,
  'token create': createToken,
  'token delete': deleteTokens,
  'token generate': (call) => call.println(randomToken(call.process)),
  'token list': listTokens,
  'upgrade apply': upgradeApply,
  'upgrade diff': upgradeDiff,
  'upgrade node': upgradeNode,
  'upgrade plan': upgradePlan,
  version: printVersion,
};

/** Runs a command, and traces how it ended, including by Ctrl-C. */
function* runToEnd(run: Run, call: KubeadmCall): Coroutine {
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

/** Returns a command line's handler and call, or undefined if it only asks for help. */
function prepare(process: Process): { run: Run; call: KubeadmCall } | undefined {
  const release = releaseOf(process);
  const isHelp = process.args[1] === 'help';
  const line = process.args.slice(isHelp ? 2 : 1);
  const command = findCommand(line, release);
  const { path, flags, argument, below } = command;
  const words = parseFlags(line, flagsNamed([...flags, ...globalFlagsOf(release)]), 'kubeadm');
  if (isHelp || words.wantsHelp || words.args.length === 0) {
    process.print(helpOf(command, release));
    return undefined;
  }
  const extra = words.args[path.split(' ').length - 1];
  if (extra !== undefined && argument === undefined) {
    const names = path === 'kubeadm' ? below.map(({ name }) => name) : [];
    throw new KubeadmError(
      `unknown command "${extra}" for "${path}"${suggestionsFor(extra, names)}`,
    );
  }
  const [, run] =
    Object.entries(handlers).find(([name]) => path.startsWith(`kubeadm ${name}`)) ?? [];
  if (run === undefined || isGroup(command)) {
    const hasPrefix = releaseHas(release, 'kubeadmErrorPrefix');
    process.print(`${helpOf(command, release)}${hasPrefix ? '' : '\n'}`);
    throw new KubeadmError(`${hasPrefix ? '\n' : ''}error: subcommand is required`);
  }
  const call = new KubeadmCall(process, words);
  reportFlags(call);
  return { run, call };
}

export const kubeadm: Program = {
  name: 'kubeadm',
  *main(process) {
    let command: ReturnType<typeof prepare>;
    try {
      command = prepare(process);
      if (command !== undefined) yield* runToEnd(command.run, command.call);
      return 0;
    } catch (problem) {
      if (!(problem instanceof KubeadmError) && !(problem instanceof CommandError)) throw problem;
      const release = releaseOf(process);
      const text = textOf(problem);
      const note =
        command?.call.failureNote ||
        settingNote(kubeadmFlags, release, text) ||
        settingNote(kubeadmFeatureGates, release, text);
      process.printError(
        `${formatError(text, release)}\nTo see the stack trace of this error execute with --v=5 or higher\n${note}`,
      );
      return 1;
    }
  },
};

/** Converts an error of kubectl's flag parser, which kubeadm shares, to kubeadm's one-line form. */
const textOf = ({ message }: Error): string =>
  message.replace(/^error: (unknown|flag|invalid|bad)/, '$1').replace(/\nSee '.*$/s, '');

/** Formats an error as a release prints it. The trace has the same text in every release. */
function formatError(text: string, release: string): string {
  if (!releaseHas(release, 'kubeadmErrorPrefix') || text.startsWith('kubarium:')) return text;
  const at = text.indexOf('[preflight] Some fatal errors occurred');
  if (at < 0) return `error: ${text}`;
  return `${text.slice(at)}\nerror: ${text.slice(0, at)}preflight checks failed`;
}
