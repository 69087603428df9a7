/** The ex commands that change whole lines. */
import type { VimContext } from './context.ts';
import { VimError } from './errors.ts';
import { type ExCall, type ExCommands, resolveAddress } from './ex.ts';
import { blanks, widthOf } from './indentation.ts';
import { type LineRange, shiftLines, storeLines } from './operators.ts';

export function lineCommands(vim: VimContext): ExCommands {
  const { buffer, engine, options } = vim;
  const linesOf = ({ first, last }: LineRange): string[] => buffer.lines.slice(first, last + 1);

  /** Reads the register and the count of `:d x 3`. */
  function readTarget({
    first,
    last,
    argument,
  }: ExCall): LineRange & { register: string | undefined } {
    const [all, register, count] = /^([a-zA-Z_])?\s*([1-9]\d*)?\s*$/.exec(argument) ?? [];
    if (all === undefined) throw new VimError(`E488: Trailing characters: ${argument}`);
    if (count === undefined) return { first, last, register };
    return { first: last, last: Math.min(buffer.lastLine(), last + Number(count) - 1), register };
  }

  function shift(call: ExCall, direction: number): void {
    const argument = call.argument.replace(/^[<>]*/, '');
    const target = readTarget({ ...call, argument });
    shiftLines(vim, target, direction * (1 + call.argument.length - argument.length));
    buffer.setCursor(buffer.textStart(target.last));
  }

  const copy = (call: ExCall): void =>
    buffer.insertLines(resolveAddress(vim, call.argument), linesOf(call));

  return {
    'd[elete]'(call) {
      const target = readTarget(call);
      storeLines(vim, 'delete', target, target.register);
      buffer.setCursor(buffer.textStart(target.first));
      buffer.deleteLines(target.first, target.last);
    },
    'y[ank]'(call) {
      const target = readTarget(call);
      storeLines(vim, 'yank', target, target.register);
    },
    'pu[t]'({ last, argument, isForced, isAtTop }) {
      const text = engine.getRegisterController().getRegister(argument).toString();
      if (text === '') throw new VimError(`E353: Nothing in register ${argument || '"'}`);
      buffer.insertLines(
        isForced || isAtTop ? last - 1 : last,
        text.replace(/\n$/, '').split('\n'),
      );
    },
    t: copy,
    'co[py]': copy,
    'm[ove]'(call) {
      const { first, last } = call;
      const [below, lines] = [resolveAddress(vim, call.argument), linesOf(call)];
      if (below >= first && below < last)
        throw new VimError('E134: Cannot move a range of lines into itself');
      if (below === last || below === first - 1) return;
      buffer.deleteLines(first, last);
      buffer.insertLines(below > last ? below - lines.length : below, lines);
    },
    '>': (call) => shift(call, 1),
    '<': (call) => shift(call, -1),
    'j[oin]'(call) {
      const { first, last } = readTarget(call);
      buffer.setCursor(first);
      vim.runNormal(Array.from(`${last - first + 1}${call.isForced ? 'g' : ''}J^`), false);
    },
    'norm[al]'({ first, last, hasRange, argument, isForced }) {
      for (let line = first; line <= last; line++) {
        if (hasRange) buffer.setCursor(Math.min(line, buffer.lastLine()));
        vim.runNormal(Array.from(argument), !isForced);
      }
    },
    'ret[ab]'({ first, last, hasRange, argument, isForced }) {
      const old = { ...options.values };
      const cursor = buffer.getCursor();
      if (argument !== '') options.set(`tabstop=${argument.trim()}`);
      for (const [line, text] of buffer.lines.entries()) {
        if (hasRange && (line < first || line > last)) continue;
        const columnAt = (index: number): number => widthOf(text.slice(0, index), old);
        const changed = text.replace(/[ \t]{2,}|\t/g, (run, at: number) =>
          isForced || run.includes('\t')
            ? blanks(columnAt(at), columnAt(at + run.length), options.values)
            : run,
        );
        if (changed !== text) buffer.replaceRange(changed, { line, ch: 0 }, buffer.lineEnd(line));
      }
      buffer.setCursor(cursor);
    },
    'p[rint]': (call) => vim.say(linesOf(call).join('\n')),
    '=': ({ hasRange, last }) => vim.say(String(hasRange ? last + 1 : buffer.lineCount())),
  };
}
