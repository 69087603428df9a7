/** The `trap` builtin, and running trap actions. Follows POSIX.1-2017, 2.11 and 2.14. */
import { type Signal, signalNumbers } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { Jump } from '../interpreter/jump.ts';
import type { TrapCondition } from './trap-table.ts';

/** Runs the actions of the signals that arrived during the last command. */
export function* runPendingTraps(shell: Interpreter): Coroutine {
  const { traps } = shell.state;
  while (traps.pending.isReady) {
    const signal = traps.pending.take();
    const action = signal === undefined ? undefined : traps.actions.get(signal);
    // Ctrl-C while an interactive shell itself was running: return to the prompt.
    if (action === undefined && signal === 'SIGINT') throw new Jump('interrupt', 130);
    if (action === undefined) continue;
    const { status } = shell.state;
    yield* shell.source(action);
    shell.state.status = status;
  }
}

/** Handles a failed command outside a condition: runs the ERR trap and applies `set -e`. */
export function* handleFailure(shell: Interpreter, status: number): Coroutine {
  const { options, traps, locals } = shell.state;
  const action = traps.actions.get('ERR');
  if (action !== undefined && (locals.length === 0 || options.has('errtrace'))) {
    traps.isInErrTrap = true;
    try {
      yield* shell.asCondition(shell.source(action));
    } finally {
      traps.isInErrTrap = false;
    }
    shell.state.status = status;
  }
  if (options.has('errexit')) throw new Jump('exit', status);
}

/** Runs the EXIT trap. Returns the exit code, which `exit` in the trap can change. */
export function* runExitTrap(shell: Interpreter, code: number): Coroutine<number> {
  const { actions } = shell.state.traps;
  const action = actions.get('EXIT');
  if (action === undefined) return code;
  actions.delete('EXIT');
  shell.state.status = code;
  const script = `${action}\nexit ${code}`;
  return yield* catchExit(shell, shell.source(script));
}

/** Runs a coroutine of the shell to its end or to `exit`. */
export function* catchExit(shell: Interpreter, coroutine: Coroutine<number>): Coroutine<number> {
  try {
    return yield* coroutine;
  } catch (jump) {
    if (jump instanceof Jump) return jump.kind === 'exit' ? jump.count : shell.state.status;
    throw jump;
  }
}

// oxlint-disable-next-line require-yield -- builtins are coroutines, though most never wait
export function* trap(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const { traps } = shell.state;
  const words = args.slice(1).filter((word) => word !== '--');
  if (words.length === 0 || words[0] === '-p') {
    for (const [condition, action] of traps.actions) {
      shell.streams.stdout.write(`trap -- '${action}' ${condition}\n`);
    }
    return 0;
  }
  const [action = '-', ...names] = words.length === 1 ? ['-', ...words] : words;
  let status = 0;
  for (const name of names) {
    const condition = parseCondition(name);
    if (condition === undefined) {
      const isKnown = /^(DEBUG|RETURN|-l)$/i.test(name);
      shell.printError(
        `trap: ${name}: ${isKnown ? 'not simulated in Kubarium' : 'invalid signal specification'}`,
      );
      status = 1;
    } else if (action === '-') traps.actions.delete(condition);
    else traps.actions.set(condition, action);
  }
  traps.install(shell.process);
  return status;
}

function parseCondition(name: string): TrapCondition | undefined {
  const wanted = name.toUpperCase().replace(/^SIG/, '');
  if (wanted === 'EXIT' || wanted === '0') return 'EXIT';
  if (wanted === 'ERR') return wanted;
  const found = Object.entries(signalNumbers).find(
    ([signal, value]) => signal === `SIG${wanted}` || String(value) === wanted,
  );
  return found?.[0] as Signal | undefined;
}
