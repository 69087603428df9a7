/** Commands that hold others: groups, `if`, loops and `case`. Follows POSIX.1-2017, 2.9.4. */
import type { Coroutine } from '../kernel/index.ts';
import { startSubshell, waitForForeground } from './children.ts';
import { Condition } from './conditional.ts';
import { calculate, expandPattern, expandText, expandWords } from './expand.ts';
import type { Interpreter } from './interpreter.ts';
import { Jump } from './jump.ts';
import { matcherOf } from './pattern.ts';
import { readLine } from './read-line.ts';
import { shared } from './streams.ts';
import type { Command, Script, Word } from './syntax.ts';

/** Runs one; its redirections are in force. */
export function* compound(
  shell: Interpreter,
  command: Exclude<Command, { type: 'simple' | 'function' }>,
): Coroutine<number> {
  switch (command.type) {
    case 'group':
      return yield* shell.run(command.body);
    case 'subshell': {
      const streams = { ...shell.streams, stdout: shared(shell.streams.stdout) };
      const [code] = yield* waitForForeground(shell, [startSubshell(shell, command.body, streams)]);
      return code ?? 0;
    }
    case 'if':
      for (const { test, body } of command.branches) {
        if ((yield* shell.tested(shell.run(test))) === 0) return yield* shell.run(body);
      }
      return command.otherwise === undefined ? 0 : yield* shell.run(command.otherwise);
    case 'loop':
      return yield* loop(shell, command);
    case 'for':
      return yield* forEach(shell, command);
    case 'count':
      return yield* count(shell, command);
    case 'arithmetic':
      return Number((yield* calculated(shell, command.text)) === 0n);
    case 'condition':
      return (yield* new Condition(command.items, shell.expansion).isTrue()) ? 0 : 1;
    case 'case':
      return yield* cases(shell, command);
  }
}

function* loop(shell: Interpreter, command: Command & { type: 'loop' }): Coroutine<number> {
  let status = 0;
  // `break` in its test leaves it, too.
  while (
    (yield* shell.tested(round(shell, command.test))) &&
    (shell.state.status === 0) !== command.until
  ) {
    const goesOn = yield* round(shell, command.body);
    status = shell.state.status;
    if (!goesOn) break;
  }
  return status;
}

function* calculated(shell: Interpreter, text: Word): Coroutine<bigint> {
  return calculate(yield* expandText(text, shell.expansion), shell.expansion);
}

function* count(
  shell: Interpreter,
  { first, test, next, body }: Command & { type: 'count' },
): Coroutine<number> {
  yield* calculated(shell, first);
  let status = 0;
  // Without a test it goes on for ever.
  while (test.length === 0 || (yield* calculated(shell, test)) !== 0n) {
    const goesOn = yield* round(shell, body);
    status = shell.state.status;
    if (!goesOn) break;
    yield* calculated(shell, next);
  }
  return status;
}

function* forEach(shell: Interpreter, command: Command & { type: 'for' }): Coroutine<number> {
  const values =
    command.words === undefined
      ? shell.state.parameters.slice(1)
      : yield* expandWords(command.words, shell.expansion);
  if (command.isMenu === true) return yield* menu(shell, command, values);
  let status = 0;
  for (const value of values) {
    shell.state.set(command.name, value);
    const goesOn = yield* round(shell, command.body);
    status = shell.state.status;
    if (!goesOn) break;
  }
  return status;
}

/** Asks which one, until `break` or the end of the input. */
function* menu(
  shell: Interpreter,
  { name, body }: Command & { type: 'for' },
  values: readonly string[],
): Coroutine<number> {
  const list = values.map((value, at) => `${at + 1}) ${value}\n`).join('');
  let isShown = true;
  for (;;) {
    shell.streams.stderr.write(`${isShown ? list : ''}#? `);
    const line = yield* readLine(shell.streams.stdin);
    if (line === undefined) return 1;
    isShown = line.trim() === '';
    if (isShown) continue;
    shell.state.set('REPLY', line);
    shell.state.set(name, values[Number(line) - 1] ?? '');
    if (!(yield* round(shell, body))) return shell.state.status;
  }
}

/** A loop's body; false when `break` left it. */
function* round(shell: Interpreter, script: Script): Coroutine<boolean> {
  shell.state.loops += 1;
  try {
    yield* shell.run(script);
    return true;
  } catch (jump) {
    if (!(jump instanceof Jump) || (jump.kind !== 'break' && jump.kind !== 'continue')) throw jump;
    if (jump.count > 1 && shell.state.loops > 1) throw new Jump(jump.kind, jump.count - 1);
    shell.state.status = 0;
    return jump.kind === 'continue';
  } finally {
    shell.state.loops -= 1;
  }
}

function* cases(shell: Interpreter, command: Command & { type: 'case' }): Coroutine<number> {
  const value = yield* expandText(command.word, shell.expansion);
  let status = 0;
  let isMeant = false;
  for (const { patterns, body, end } of command.clauses) {
    for (const pattern of patterns)
      isMeant ||= matcherOf(
        yield* expandPattern(pattern, shell.expansion),
        shell.state.options,
      ).test(value);
    if (!isMeant) continue;
    status = body.length === 0 ? 0 : yield* shell.run(body);
    if (!end.endsWith('&')) break;
    isMeant = end === ';&';
  }
  return status;
}
