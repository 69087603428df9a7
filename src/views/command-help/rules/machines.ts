/** Commands that ran on the wrong machine or as the wrong user, and names of hosts and units. */
import { minikubeSshCommand } from '../../../programs/minikube/machines.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { isNode } from '../../../world/definition.ts';
import { machineOfTerminal } from '../../queries/complete.ts';
import { insertBefore, partOf, replaceSpan, splitWord, withoutPrefixes } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
  readPath,
  respell,
} from '../invocation.ts';
import { findObject, objectsOf, scopeOf } from '../kubectl-scope.ts';
import type { ShellFacts } from '../shell-reader.ts';

const laptopName = ({ world }: Invocation): string =>
  machineOfTerminal(world.definition.machines, '');

export const isOnLaptop = (invocation: Invocation): boolean =>
  invocation.address.machine === laptopName(invocation) && !invocation.shell.isContainer;

export async function laptopFacts(
  invocation: Invocation,
  program: string,
): Promise<ShellFacts | undefined> {
  const address = { machine: laptopName(invocation) };
  return (await invocation.world.queryMachine(address.machine, { type: 'shell', address, program }))
    ?.shell;
}

export function runOnLaptop({
  program,
  shell,
  address,
  outer,
  line,
  programWord,
}: Invocation): CommandFinding {
  const machine = shell.isContainer ? undefined : address.machine;
  const problem = { is: 'runOnLaptop', program, machine, isInside: outer === undefined } as const;
  if (outer === undefined) return { problem, next: 'exit' };
  const wrapper = { from: outer.programWord.from, to: programWord.from };
  const canUnwrap = outer.rest.includes(programWord) && isOnLaptop(outer);
  return { problem, corrected: canUnwrap ? replaceSpan(line, wrapper, '') : undefined };
}

/** Names a node only as an example, because the learner must choose the right one. */
export function runOnNode({
  world,
  program,
  verb,
  line,
  programWord,
}: Invocation): CommandFinding | undefined {
  const [, machine, operator] =
    /\bssh +(\w\S*).*(&&|;|\|)/.exec(line.slice(0, programWord.from)) ?? [];
  if (machine && operator) return { problem: { is: 'afterSsh', program, machine, operator } };
  const nodes = world.observer.descriptions.filter(isNode);
  const role =
    /^(kubeadm|etcdctl|k|kubectl|helm|yq)$/.test(program) && verb !== 'join'
      ? 'control-plane'
      : 'worker';
  const node = nodes.find((each) => each.role === role) ?? nodes[0];
  if (node === undefined) return undefined;
  return {
    problem: {
      is: 'runOnNode',
      program,
      example: minikubeSshCommand(node.name) ?? `ssh ${node.name}`,
    },
  };
}

/** Finds a running container whose image is named after the program. Of several, it names one as an example. */
export function runInPod(invocation: Invocation): CommandFinding | undefined {
  const { program, programWord, prefixes, line } = invocation;
  const scope = scopeOf(invocation);
  const commands = (scope ? objectsOf<Pod>(scope, 'Pod') : []).flatMap(
    ({ metadata, spec, status }) =>
      (status?.containerStatuses ?? [])
        .filter(
          ({ image, state }) =>
            state?.running && image.split('/').at(-1)?.split(/[:@]/)[0] === program,
        )
        .map(
          ({ name }) =>
            `kubectl exec ${metadata.name}${spec.containers.length > 1 ? ` -c ${name}` : ''} -- ${program}`,
        ),
  );
  const [example] = commands;
  if (example === undefined) return undefined;
  const { from } = prefixes.find(({ text }) => text === 'sudo') ?? programWord;
  return {
    problem: { is: 'runInPod', program, example },
    corrected:
      commands.length === 1 ? replaceSpan(line, { from, to: programWord.to }, example) : undefined,
    revealsState: true,
    isFinal: true,
  };
}

export async function checkMachine(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { program, shell, world, address, words } = invocation;
  if (isOnLaptop(invocation)) {
    const isForNode =
      /^(crictl|poweroff|reboot|shutdown|halt)$/.test(program) ||
      (/^(systemctl|journalctl)$/.test(program) &&
        words.some(({ text }) => /kub|containerd|daemon-reload/.test(text)));
    const isEmptyJournal = invocation.last.output.includes('No journal files');
    return isForNode &&
      (isEmptyJournal || isConfirmed(invocation, /not been booted|containerd\.sock/))
      ? runOnNode(invocation)
      : undefined;
  }
  if (
    program !== 'kubectl' ||
    shell.isContainer ||
    shell.misnamedKubeconfig !== undefined ||
    shell.contexts.size > 0 ||
    !errorOf(invocation, /localhost:8080/)
  )
    return undefined;
  const hasAdminConfig =
    (await readPath(invocation, '/etc/kubernetes/admin.conf'))?.exists === true;
  const worksOnLaptop =
    world.machines.get(laptopName(invocation))?.files.stat('/home/learner/.kube/config') !==
    undefined;
  if (worksOnLaptop) return runOnLaptop(invocation);
  return {
    problem: { is: 'noKubeconfig', machine: address.machine, hasAdminConfig },
    revealsState: true,
  };
}

/** Notices a `>` after `ssh` or `kubectl exec` that is meant for the other side. */
export function checkRedirect(invocation: Invocation): CommandFinding | undefined {
  const { program, verb, rest, args, line } = invocation;
  const [first, last] = [rest[0], rest.at(-1)];
  if (!first || !last || !(program === 'ssh' || (program === 'kubectl' && verb === 'exec')))
    return undefined;
  const [redirect = '', path] = /^ *>>? *(\/(?!dev\/)[\w./-]+)/.exec(line.slice(last.to)) ?? [];
  // Other commands have output that is worth saving on this side.
  if (
    path === undefined ||
    !/^(echo|printf|date|containerd)\b/.test(withoutPrefixes(rest)[0]?.text ?? '')
  )
    return undefined;
  const span = { from: first.from, to: last.to + redirect.length };
  const script = line.slice(span.from, span.to);
  const machine = program === 'ssh' ? args[0]?.text.split('@').at(-1) : undefined;
  const canQuote = !/^"|['$]/.test(script);
  return {
    problem: { is: 'localRedirect', path, machine },
    corrected: canQuote
      ? replaceSpan(line, span, `${machine ? '' : 'sh -c '}'${script}'`)
      : undefined,
    isFinal: true,
  };
}

const needsRoot =
  /are you root|authentication required|not running as root|must be (run as )?(root|superuser)|superuser|: permission denied|: Operation not permitted|Failure writing output/i;

export function checkRoot(invocation: Invocation): CommandFinding | undefined {
  const { shell, prefixes, program, programWord, line } = invocation;
  if (shell.isRoot || shell.isContainer || /^(kubectl|helm|ssh|scp|minikube)$/.test(program))
    return undefined;
  if (program === 'cd')
    return errorOf(invocation, /cd: .*: Permission denied/) && { problem: { is: 'rootDirectory' } };
  const [path] = errorOf(invocation, /^-?bash: (?:line \d+: )?(\S+): Permission denied/m) ?? [];
  if (path !== undefined && line.replaceAll(' ', '').includes(`>${path}`))
    return { problem: { is: 'rootRedirect', path } };
  if (prefixes.some(({ text }) => text === 'sudo')) return undefined;
  const [speaker] =
    errorOf(invocation, /^([\w-]+): .*(?:permission denied|Operation not permitted)/im) ?? [];
  const isAdministration =
    /^(apt(-\w+)?|dpkg|dnf|yum|systemctl|kubeadm|crictl|ctr|docker|swapo\w+|iptables.*|u?mount|hostnamectl|etcd[cu]tl|curl|yq|ip|kill(all)?|reboot|poweroff|halt|shutdown)$/.test(
      program,
    );
  const isRefused = isAdministration ? errorOf(invocation, needsRoot) : speaker === program;
  // journalctl succeeds, and shows nothing.
  const isJournalHidden =
    program === 'journalctl' && invocation.last.output.includes('not seeing messages');
  if (!isRefused && !isJournalHidden) return undefined;
  return { problem: { is: 'needsRoot' }, corrected: insertBefore(line, programWord, 'sudo ') };
}

export function checkHost(invocation: Invocation): CommandFinding | undefined {
  const { program, args, line, world } = invocation;
  if (program !== 'ssh' && program !== 'scp') return undefined;
  const word = program === 'ssh' ? args[0] : args.find(({ text }) => text.includes(':'));
  const host = word && splitWord(line, partOf(line, word, word.text.indexOf('@') + 1), ':')[0];
  if (
    host === undefined ||
    host.text.includes('.') ||
    !isConfirmed(invocation, /Could not resolve hostname/)
  )
    return undefined;
  const scope = scopeOf(invocation);
  if (program === 'ssh' && scope && findObject(scope, 'Pod', host.text))
    return {
      problem: { is: 'sshToPod', name: host.text },
      next: `kubectl exec -it ${host.text} -- sh`,
    };
  const names = [...world.observer.machines.keys()];
  return names.includes(host.text)
    ? undefined
    : checkWord(
        invocation,
        'host',
        host,
        names.filter((name) => name !== laptopName(invocation)),
      );
}

export function checkUnit(invocation: Invocation): CommandFinding | undefined {
  const { program, args, line, shell, last } = invocation;
  const isMissing =
    program === 'journalctl'
      ? last.output.includes('-- No entries --')
      : program === 'systemctl' && isConfirmed(invocation, /not (be )?found|not exist|not loaded/);
  for (const word of isMissing ? args : []) {
    const unit = partOf(line, word, 0, word.text.replace(/\.service$/, '').length);
    const meant = nearMiss(unit.text, shell.units);
    if (meant !== undefined) return respell(invocation, 'unit', unit, meant);
  }
  return undefined;
}
