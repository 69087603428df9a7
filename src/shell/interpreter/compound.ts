/** Compound commands: groups, `if`, loops and `case`. Follows POSIX.1-2017, 2.9.4. */
import type { Coroutine } from '../../kernel/index.ts';
import { skipIdleIterations } from '../limits/busy-loop.ts';
import { startSubshell, waitForForeground } from '../processes/children.ts';
import { ConditionalExpression } from './conditional.ts';
import { expandArithmetic, expandPattern, expandText, expandWords } from '../expansion/expand.ts';
import type { Interpreter } from './interpreter.ts';
import { Jump } from './jump.ts';
import { compilePattern } from '../expansion/pattern.ts';
import { readLine } from '../streams/read-line.ts';
import { awaitProcessSlot } from '../limits/process-limit.ts';
import { sharedSink } from '../streams/streams.ts';
import type { Command, Script, Word } from '../syntax/syntax.ts';
import { noteBashSyntax } from '../syntax/bash-syntax.ts';

/** Runs a compound command. The caller has applied its redirections. */
export function* runCompound(
  shell: Interpreter,
  command: Exclude<Command, { type: 'simple' | 'function' }>,
): Coroutine<number> {
  noteBashSyntax(shell, command.type);
  switch (command.type) {
    case 'group':
      return yield* shell.run(command.body);
    case 'subshell': {
      yield* awaitProcessSlot(shell);
      const streams = { ...shell.streams, stdout: sharedSink(shell.streams.stdout) };
      const [code] = yield* waitForForeground(shell, [startSubshell(shell, command.body, streams)]);
      return code ?? 0;
    }
    case 'if':
      for (const { test, body } of command.branches) {
        if ((yield* shell.asCondition(shell.run(test))) === 0) return yield* shell.run(body);
      }
      return command.otherwise === undefined ? 0 : yield* shell.run(command.otherwise);
    case 'loop':
      return yield* runWhile(shell, command);
    case 'for':
      return yield* runFor(shell, command);
    case 'count':
      return yield* runArithmeticFor(shell, command);
    case 'arithmetic':
      return Number((yield* evaluateWord(shell, command.text)) === 0n);
    case 'condition':
      return (yield* new ConditionalExpression(command.items, shell.expansion).isTrue()) ? 0 : 1;
    case 'case':
      return yield* runCase(shell, command);
  }
}

function* runWhile(shell: Interpreter, command: Command & { type: 'loop' }): Coroutine<number> {
  let status = 0;
  // `break` in the condition also leaves the loop.
  while (
    (yield* shell.asCondition(runIteration(shell, command.test))) &&
    (shell.state.status === 0) !== command.until
  ) {
    const continues = yield* runIteration(shell, command.body);
    status = shell.state.status;
    if (!continues) break;
    yield* skipIdleIterations(shell, command.test, command.body);
  }
  return status;
}

function* evaluateWord(shell: Interpreter, text: Word): Coroutine<bigint> {
  return expandArithmetic(yield* expandText(text, shell.expansion), shell.expansion);
}

function* runArithmeticFor(
  shell: Interpreter,
  { first, test, next, body }: Command & { type: 'count' },
): Coroutine<number> {
  yield* evaluateWord(shell, first);
  let status = 0;
  // An empty condition is true.
  while (test.length === 0 || (yield* evaluateWord(shell, test)) !== 0n) {
    const continues = yield* runIteration(shell, body);
    status = shell.state.status;
    if (!continues) break;
    yield* evaluateWord(shell, next);
    if (test.length + next.length === 0) yield* skipIdleIterations(shell, body);
  }
  return status;
}

function* runFor(shell: Interpreter, command: Command & { type: 'for' }): Coroutine<number> {
  const values =
    command.words === undefined
      ? shell.state.parameters.slice(1)
      : yield* expandWords(command.words, shell.expansion);
  if (command.isMenu === true) return yield* runSelect(shell, command, values);
  let status = 0;
  for (const value of values) {
    shell.state.set(command.name, value);
    const continues = yield* runIteration(shell, command.body);
    status = shell.state.status;
    if (!continues) break;
  }
  return status;
}

/** `select`: prompts for a choice until `break` or the end of the input. */
function* runSelect(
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
    if (!(yield* runIteration(shell, body))) return shell.state.status;
  }
}

/** Runs one iteration of a loop. Returns false after `break`. */
function* runIteration(shell: Interpreter, script: Script): Coroutine<boolean> {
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

function* runCase(shell: Interpreter, command: Command & { type: 'case' }): Coroutine<number> {
  const value = yield* expandText(command.word, shell.expansion);
  let status = 0;
  let isMatch = false;
  for (const { patterns, body, end } of command.clauses) {
    for (const pattern of patterns)
      isMatch ||= compilePattern(
        yield* expandPattern(pattern, shell.expansion),
        shell.state.options,
      ).test(value);
    if (!isMatch) continue;
    status = body.length === 0 ? 0 : yield* shell.run(body);
    if (!end.endsWith('&')) break;
    isMatch = end === ';&';
  }
  return status;
}
