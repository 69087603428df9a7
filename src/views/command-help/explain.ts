/**
 * Explains a terminal's last command from its line, its output and the present state. It runs
 * nothing, so the history does not change.
 *
 * A rule reports a problem only if the output confirms it. The corrected line is then checked
 * again, without that condition, because a command stops at its first error.
 */
import type { ObservedWorld } from '../observed-world.ts';
import { machineOfTerminal } from '../queries/complete.ts';
import { flagOf, readArguments } from './arguments.ts';
import { splitCommands, withoutPrefixes, type Word } from './command-line.ts';
import type { CommandExplanation, CommandProblem } from './explanation.ts';
import type { CommandFinding, Invocation } from './invocation.ts';
import { podsOf, scopeOf, targetObject } from './kubectl-scope.ts';
import { type LastCommand, lastCommandOf } from './last-command.ts';
import { only } from './only.ts';
import { rules } from './rules/index.ts';
import { checkLine } from './rules/line.ts';
import { checkPlaceholders } from './rules/placeholders.ts';
import type { ShellAddress } from './shell-reader.ts';
import { tableOf } from './tool-tables.ts';

const maxProblems = 8;
const maxCommands = 12;
/**
 * The program has said itself that the cause is a limit of the simulation, or its release. Helm's notes
 * on simplified charts do not count, because a typing mistake gets them too.
 */
const notSimulated =
  /(is|are) not simulated|does not simulate|^kubarium: (?!the real repository may|the chart )/m;

type Setting = Pick<Invocation, 'world' | 'last' | 'line' | 'address' | 'outer' | 'isCorrected'>;

/** @param showsCauses whether the explanation may reveal the cluster's state. */
export async function explainLastCommand(
  world: ObservedWorld,
  terminal: string,
  showsCauses: boolean,
): Promise<CommandExplanation | undefined> {
  const last = await lastCommandOf(world, terminal);
  if (last === undefined) return undefined;
  // A program may take a mistyped character for a feature that is not simulated.
  if (notSimulated.test(last.output) && checkLine(last.line, last) === undefined) return undefined;
  const problems: CommandProblem[] = [];
  const explanation = { problems, isUnfinished: last.isUnfinished };
  const correctedCommands = new Set<number>();
  let { line } = last;
  let isWithheld = false;
  for (;;) {
    const finding = await checkOnce(world, last, line, correctedCommands);
    isWithheld = finding?.revealsState === true && !showsCauses;
    if (finding === undefined || isWithheld) break;
    const { problem, corrected } = finding;
    // A diagnosis has a command for the laptop, which would fail in an inner shell.
    const isInside =
      last.address.machine !== machineOfTerminal(world.definition.machines, terminal);
    const next = problem.is === 'diagnosis' && isInside ? undefined : finding.next;
    problems.push(problem);
    if (corrected === undefined || corrected === line || problems.length === maxProblems)
      return { ...explanation, next };
    line = corrected;
    if (finding.isFinal) break;
  }
  if (problems.length === 0 && !isWithheld) return undefined;
  // The prompt has room for one line, and a part of a command is of no use.
  const isWhole = last.isUnfinished ? !line.includes('<<') : last.body.length === 0;
  return {
    ...explanation,
    isWithheld,
    corrected: isWhole && line !== last.line ? line : undefined,
  };
}

/** Returns a line's first problem, and adds the index of its command to `corrected`. */
async function checkOnce(
  world: ObservedWorld,
  last: LastCommand,
  line: string,
  corrected: Set<number>,
): Promise<CommandFinding | undefined> {
  const ofLine = checkLine(line, last);
  if (ofLine !== undefined) {
    if (!/;|&&/.test(line)) corrected.add(0);
    return ofLine;
  }
  for (const [index, words] of splitCommands(line).slice(0, maxCommands).entries()) {
    const setting = { world, last, line, address: last.address, outer: undefined };
    const finding = await checkCommand({ ...setting, isCorrected: corrected.has(index) }, words);
    if (finding === undefined) continue;
    corrected.add(index);
    return finding;
  }
  return undefined;
}

async function checkCommand(
  setting: Setting,
  all: readonly Word[],
): Promise<CommandFinding | undefined> {
  const { world, address, line, last, isCorrected } = setting;
  const [programWord, ...words] = withoutPrefixes(all);
  if (programWord === undefined) return undefined;
  const { shell } =
    (await world.queryMachine(address.machine, {
      type: 'shell',
      address,
      program: programWord.text,
    })) ?? {};
  if (shell === undefined) return undefined;
  const { program } = shell;
  const prefixes = all.slice(0, all.indexOf(programWord));
  const invocation = {
    ...setting,
    ...readArguments(line, tableOf(program, shell.release), words),
    shell,
    program,
    programWord,
    words,
    prefixes,
  };
  for (const rule of last.isUnfinished && !isCorrected ? [checkPlaceholders] : rules) {
    const finding = await rule(invocation);
    if (finding !== undefined) return finding;
  }
  const inner = innerAddress(invocation);
  if (inner === undefined) return undefined;
  for (const command of innerCommands(invocation)) {
    const finding = await checkCommand({ ...setting, address: inner, outer: invocation }, command);
    if (finding !== undefined) return finding;
  }
  return undefined;
}

/** Returns where `ssh`, `kubectl exec` or `sh -c` runs its command. */
function innerAddress(invocation: Invocation): ShellAddress | undefined {
  const { program, verb, args, world, words, address } = invocation;
  if (/^(\/bin\/)?(ba)?sh$/.test(program)) return words[0]?.text === '-c' ? address : undefined;
  if (program === 'ssh') {
    const host = args[0]?.text.split('@').at(-1);
    const machine = world.observer.descriptions.find(
      ({ name, ip }) => name === host || ip === host,
    );
    return machine && { machine: machine.name };
  }
  const scope = verb === 'exec' ? scopeOf(invocation) : undefined;
  const object = scope && targetObject(invocation, scope);
  const pod = scope && object && podsOf(scope, object)[0];
  const name = flagOf(invocation, 'container')?.value?.text ?? pod?.spec?.containers[0]?.name;
  const containerId = pod?.status?.containerStatuses
    ?.find((each) => each.name === name)
    ?.containerID?.split('//')[1];
  return pod && containerId
    ? { machine: world.observer.forCluster(scope?.clusterName).machineOf(pod), containerId }
    : undefined;
}

function innerCommands({ program, rest, words, line }: Invocation): readonly (readonly Word[])[] {
  if (program === 'kubectl') return [rest];
  const script = program === 'ssh' ? only(rest) : words[1];
  const isQuoted =
    script !== undefined && line.slice(script.from + 1, script.to - 1) === script.text;
  return isQuoted ? splitCommands(line, { from: script.from + 1, to: script.to - 1 }) : [rest];
}
