/**
 * karmadactl: finds the command, parses its flags, and prints its help. Upstream: karmada pkg/karmadactl.
 *
 * Simplified (Federation): karmadactl has `join`, `unjoin`, `get`, `taint`, `cordon`, `uncordon` and
 * `version`. Its help texts are shorter than the real ones.
 */
import type { Process } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { type FlagTable, parseFlags } from '../../../lib/flags/flags.ts';
import { suggestionsFor } from '../../../lib/suggestions.ts';
import { cmdError } from '../../kubectl/errors.ts';
import { karmadaVersion } from '../api.ts';
import { ClusterClient, type Command, textFlag } from './context.ts';
import { get } from './get.ts';
import { join, unjoin } from './join.ts';
import { cordonCommand, taint } from './taint.ts';

const version: Command = {
  summary: 'Print the version information',
  usage: 'version',
  flags: {},
  run({ process }) {
    process.print(
      `karmadactl version: version.Info{GitVersion:"${karmadaVersion}", GitTreeState:"clean", Compiler:"gc", Platform:"linux/amd64"}\n`,
    );
    return undefined;
  },
};

const commands: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    cordon: cordonCommand('cordon'),
    get,
    join,
    taint,
    uncordon: cordonCommand('uncordon'),
    unjoin,
    version,
  }),
);

const likeKubectl =
  'annotate api-resources api-versions apply attach create delete describe edit exec explain label logs patch top';
const otherCommands =
  'addons completion deinit init interpret options promote register token unregister';
const logFlags =
  'add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output skip-headers skip-log-headers stderrthreshold v vmodule';

const connectionFlags: FlagTable = {
  'karmada-context': textFlag(
    "The context of Karmada's API server. The default is the current one.",
  ),
  kubeconfig: textFlag("The path of the kubeconfig for Karmada's API server."),
};

export function* karmadactlMain(process: Process): Coroutine<number> {
  try {
    yield* run(process, process.args.slice(1));
    return 0;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    process.printError(`${error.message.trimEnd()}\n`);
    return error.code;
  }
}

function findCommand(name: string): Command {
  const command = commands.get(name);
  if (command !== undefined) return command;
  const advice = likeKubectl.split(' ').includes(name)
    ? ` Use kubectl ${name} with --context.`
    : '';
  if (advice !== '' || otherCommands.split(' ').includes(name))
    throw cmdError(`Kubarium does not simulate karmadactl ${name}.${advice}`);
  const similar = suggestionsFor(name, [...commands.keys()]);
  throw cmdError(`unknown command ${JSON.stringify(name)} for "karmadactl"${similar}`);
}

function* run(process: Process, given: readonly string[]): Coroutine {
  const words = given[0] === 'help' ? [...given.slice(1), '--help'] : given;
  const at = words.findIndex(
    (word, index) =>
      !word.startsWith('-') && !/^--(kubeconfig|karmada-context)$/.test(words[index - 1] ?? ''),
  );
  const name = words[at];
  if (name === undefined) {
    parseFlags(words, connectionFlags, 'karmadactl');
    const rows = [...commands].map(([word, { summary }]) => `  ${word.padEnd(10)}${summary}\n`);
    return process.print(
      `karmadactl controls a Kubernetes Cluster Federation.\n\nCommands:\n${rows.join('')}`,
    );
  }
  const command = findCommand(name);
  const rest = words.toSpliced(at, 1);
  const refused = `${command.notSimulated ?? ''} ${logFlags}`.split(' ').filter(Boolean);
  const flag = rest.find((word) => refused.includes(/^--?([^=]+)/.exec(word)?.[1] ?? ''));
  if (flag !== undefined)
    throw cmdError(`Kubarium does not simulate karmadactl ${name} ${flag.replace(/=.*/s, '')}.`);
  const table = { ...command.flags, ...connectionFlags };
  const { args, flags, wantsHelp } = parseFlags(rest, table, `karmadactl ${name}`);
  if (wantsHelp) return process.print(helpText(command, table));
  const karmada = new ClusterClient(process, {
    kubeconfig: String(flags['kubeconfig']),
    context: String(flags['karmada-context']),
    namespace: String(flags['namespace'] ?? ''),
  });
  const running = command.run({ process, karmada, args, flags });
  if (running !== undefined) yield* running;
}

function helpText({ summary, usage }: Command, table: FlagTable): string {
  const options = Object.entries(table).map(
    ([name, flag]) => `    ${flag.short ? `-${flag.short}, ` : ''}--${name}:\n\t${flag.usage}\n\n`,
  );
  return `${summary}.\n\nOptions:\n${options.join('')}Usage:\n  karmadactl ${usage} [options]\n`;
}
