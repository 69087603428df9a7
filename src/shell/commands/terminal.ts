/** `test` as an executable for use without a shell, and `cmp`, `stty` and `tty`. */
import type { Process, Program } from '../../host/index.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { command, failWith, readOperand, notSimulatedError } from '../command.ts';
import { evaluateTest } from '../builtins/test-expression.ts';
import { gnuOrBusybox } from './gnu.ts';

const test: Program = {
  name: 'test',
  *main(process) {
    const result = evaluateTest(process.args.slice(1), process, false);
    if (typeof result === 'string') return failWith(process, result, 2);
    return result ? 0 : 1;
  },
};

const cmp = command(
  'cmp',
  { simulated: 's,quiet,silent' },
  function* (process, { operands: [a = '-', b = '-'], has }) {
    const [one, other] = [yield* readOperand(process, a), yield* readOperand(process, b)];
    if (one === undefined || other === undefined) return 2;
    if (one === other) return 0;
    const [left, right] = [bytesOf(one), bytesOf(other)];
    const at = left.findIndex((byte, i) => byte !== right[i]);
    if (at < 0 || at >= right.length) {
      if (at < 0 && left.length === right.length) return 0;
      if (!has('s')) process.printError(`cmp: EOF on ${left.length < right.length ? a : b}\n`);
      return 1;
    }
    const line = left.subarray(0, at).filter((byte) => byte === 10).length + 1;
    if (!has('s'))
      process.print(
        `${a} ${b} differ: ${gnuOrBusybox(process, 'byte', 'char')} ${at + 1}, line ${line}\n`,
      );
    return 1;
  },
);

/** Whether a command's input is the terminal itself, not a pipe. */
const isStdinTerminal = ({ tty, stdin }: Process): boolean =>
  tty !== undefined && 'input' in tty && tty.input === stdin;

const tty = command('tty', { simulated: 's,quiet,silent' }, function* (process, { has }) {
  if (!has('s')) process.print(isStdinTerminal(process) ? '/dev/pts/0\n' : 'not a tty\n');
  return Number(!isStdinTerminal(process));
});

/** Prints the terminal's size. */
const stty = command(
  'stty',
  { simulated: 'a,all', operand: /^-[a-z]{2}/ },
  function* (process, { operands, has }) {
    if (process.tty === undefined) return failWith(process, 'standard input: Not a tty');
    const setting = operands.find((word) => word !== 'size');
    if (setting !== undefined) throw notSimulatedError(`the setting ${setting}`);
    const { columns, rows = 24 } = process.tty;
    if (operands[0] === 'size') process.print(`${rows} ${columns}\n`);
    else {
      const size = has('a') ? ` rows ${rows}; columns ${columns};` : '';
      process.print(`speed 38400 baud;${size} line = 0;\n`);
    }
    return 0;
  },
);

export const terminalCommands: readonly Program[] = [test, cmp, stty, tty];
