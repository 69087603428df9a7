/**
 * Judges the commands of a stand-in's script by their places. In `migrate && server`, a missing
 * `migrate` must return, and a missing `server` must keep running.
 */
import type { Process } from '../../host/index.ts';
import { type Role, standInScopeOf } from '../../host/runtime/stand-in/scope.ts';
import type { ShellState } from '../state.ts';
import type { Command, Pipeline, Script } from '../syntax/syntax.ts';

type LocalRole = Role | 'background';

/** The place of each simple command in its script or function. Those in substitutions have none. */
const places = new WeakMap<Command, LocalRole>();
const ranks: readonly LocalRole[] = ['captured', 'step', 'launcher', 'application', 'background'];
const lower = <P extends LocalRole>(a: P, b: P): P => (ranks.indexOf(a) < ranks.indexOf(b) ? a : b);

/** Returns the words of a simple command, with `$` for each expansion. */
function textOf(command: Command | undefined): string | undefined {
  if (command?.type !== 'simple') return undefined;
  return command.words
    .map((word) => word.map((part) => (part.type === 'text' ? part.text : '$')).join(''))
    .join(' ');
}

const isEndless = (command: Command | undefined): boolean =>
  command?.type === 'loop' &&
  !command.until &&
  /^(true|:|sleep .*)$/.test(textOf(command.test[0]?.first.commands[0]) ?? '');

/** Returns the place of the command before a pipeline. */
function placeBefore({ commands: [command] }: Pipeline, place: LocalRole): LocalRole {
  const text = textOf(command);
  const writesFile =
    command?.type === 'simple' && command.redirections.some(({ operator }) => operator !== '>&');
  // A script may report the end of its application, and clean up.
  if (
    text !== undefined &&
    !writesFile &&
    /^($|(echo|printf|rm|kill)( |$)|exit( [0$])?$)/.test(text)
  )
    return place;
  const idles =
    isEndless(command) || /^(exec )?(tail .*-[fF]|sleep (inf|\d{4}|\d+[hd]))/.test(text ?? '');
  return lower(place, idles ? 'launcher' : 'step');
}

function markScript(script: Script, last: LocalRole): void {
  let next = last;
  for (const { first, rest, isBackground } of script.toReversed()) {
    let place = isBackground ? 'background' : next;
    for (const { operator, pipeline } of rest.toReversed()) {
      markPipeline(pipeline, place);
      if (operator === '&&') place = placeBefore(pipeline, place);
    }
    markPipeline(first, place);
    next = isBackground ? 'step' : placeBefore(first, place);
  }
}

function markPipeline({ commands }: Pipeline, place: LocalRole): void {
  for (const command of commands) markCommand(command, place);
}

function markCommand(command: Command, place: LocalRole): void {
  if (command.type === 'simple') places.set(command, place);
  else if (command.type === 'function') markCommand(command.body, 'application');
  else if (command.type === 'group' || command.type === 'subshell') markScript(command.body, place);
  else if (command.type === 'case') for (const { body } of command.clauses) markScript(body, place);
  else if (command.type === 'if') {
    for (const { test, body } of command.branches) {
      markScript(test, 'step');
      markScript(body, place);
    }
    markScript(command.otherwise ?? [], place);
  } else if (command.type === 'loop') {
    markScript(command.test, 'step');
    const inLoop = lower(place, isEndless(command) ? 'launcher' : 'step');
    for (const item of command.body) markScript([item], inLoop);
  } else if ('body' in command) markScript(command.body, 'step');
}

/** Records the places of a script's commands, if it runs in a stand-in. */
export function markRoles(process: Process, script: Script): void {
  if (standInScopeOf(process) !== undefined) markScript(script, 'application');
}

/** Returns a command's role, which is at most that of its caller. Returns undefined outside stand-ins. */
export function roleOf(process: Process, state: ShellState, command: Command): Role | undefined {
  const caller = state.standInRole ?? standInScopeOf(process)?.role;
  if (caller === undefined) return undefined;
  const place = places.get(command) ?? 'captured';
  return place === 'background' ? 'application' : lower(caller, place);
}
