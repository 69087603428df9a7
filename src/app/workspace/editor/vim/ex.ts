/** Registers ex commands with the engine, and prepares a typed line for its parser. */
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { LineRange } from './operators.ts';
import { splitAt, splitPattern } from './pattern.ts';

/** A parsed command. Without a range, its lines are the cursor's line. */
export interface ExCall extends LineRange {
  readonly hasRange: boolean;
  /** Whether the range is `0`, the place above the first line. */
  readonly isAtTop: boolean;
  readonly isForced: boolean;
  readonly argument: string;
}

/** Commands by name. As in vim's help, the part in brackets is optional. */
export type ExCommands = Readonly<Record<string, (call: ExCall) => void | Promise<void>>>;

const NOT_SIMULATED =
  `a[ppend] ab[breviate] b[uffer] bd[elete] bn[ext] bp[revious] buffers c[hange] cal[l] cd ce[nter]
  changes clo[se] colo[rscheme] com[mand] diffs[plit] difft[his] dig[raphs] ea[rlier] ec[ho] el[se] en[dif] ene[w] exe[cute]
  E[xplore] files fin[d] fo[ld] for fu[nction] gr[ep] hi[ghlight] his[tory] i[nsert] ia[bbrev] if ju[mps] lat[er] le[ft] l[ist] ls
  ma[rk] mak[e] mapc[lear] mat[ch] mes[sages] new nu[mber] on[ly] pa[ckadd] redr[aw] res[ize] ri[ght] ru[ntime] sav[eas]
  setg[lobal] sh[ell] sp[lit] st[op] sus[pend] tabc[lose] tabe[dit] tabnew tabn[ext] tabp[revious] ter[minal] ve[rsion]
  vert[ical] vie[w] vim[grep] vne[w] vs[plit] wh[ile] winc[md] X # @ ~`.split(/\s+/);

export function defineCommands(vim: VimContext, commands: ExCommands): void {
  const { engine, buffer } = vim;
  for (const [spelling, run] of Object.entries(commands)) {
    engine.defineEx(spelling.replace(/[[\]]/g, ''), spelling.split('[')[0], (_, params) =>
      vim.guard(() => {
        const start = params.line ?? buffer.getCursor().line;
        const [first = 0, last = 0] = [start, params.lineEnd ?? start].sort((a, b) => a - b);
        // The engine runs `move` for a line number without a command.
        if (!params.commandName)
          return vim.runNormal(Array.from(`${Math.max(1, last + 1)}G`), false);
        if (first < -1 || last > buffer.lastLine()) throw new VimError('E16: Invalid range');
        const text = params.argString ?? '';
        const isForced = text.startsWith('!');
        const operation = run({
          first: Math.max(0, first),
          last: Math.max(0, last),
          hasRange: params.line !== undefined,
          isAtTop: last < 0,
          isForced,
          argument: text.slice(Number(isForced)).trimStart(),
        });
        return operation instanceof Promise ? vim.waitFor(operation) : undefined;
      }),
    );
  }
}

export function missingCommands(vim: VimContext): ExCommands {
  const refuse = (spelling: string) => () =>
    vim.fail(new NotSimulatedError(`:${spelling.replace(/[[\]]/g, '')}`));
  return Object.fromEntries(NOT_SIMULATED.map((spelling) => [spelling, refuse(spelling)]));
}

/** Returns the line of an address, such as `$` or `.+1`, as the engine's parser reads it. */
export function resolveAddress({ engine, cm, buffer }: VimContext, address: string): number {
  let line = NaN;
  engine.defineEx('_address', undefined, (_, params) => void (line = params.line));
  if (COMMAND.exec(address)?.[1] === address) engine.handleEx(cm, `${address} _address`);
  if (!(line >= -1 && line <= buffer.lastLine())) throw new VimError('E16: Invalid range');
  return line;
}

const COMMAND = /^[\s:]*((?:[\d\s.$%*,;+-]|'.|\/(?:\\.|[^\\/])*\/?|\?[^?]*\??)*)([a-zA-Z]*)(.*)$/s;

/** Replaces each pattern in a command's range with its line. The engine would read it as JavaScript's. */
export function simplifyRange(
  command: string,
  findLine: (pattern: string, isForward: boolean, from?: number) => number,
): string {
  const range = COMMAND.exec(command)?.[1] ?? '';
  const resolved = range.replace(
    /(\d*)([/?])((?:\\.|(?!\2).)*)\2?/g,
    (_, from: string, delimiter: string, pattern: string) =>
      String(findLine(pattern, delimiter === '/', from ? Number(from) - 1 : undefined) + 1),
  );
  // The engine also needs both ends of a range, without spaces or a semicolon.
  const plain = resolved
    .replace(/\s/g, '')
    .replace(/^(.*);(?=[+-])/, '$1,$1')
    .replace(/^,/, '.,')
    .replace(/,$/, ',.');
  if (plain.includes(';')) throw new NotSimulatedError(`:${range}`);
  return plain + command.slice(range.length);
}

/** Splits a line at each `|` that ends a command, and drops a comment line. */
export function splitCommands(line: string): string[] {
  if (/^[\s:]*("|$)/.test(line)) return [];
  const [, range = '', name = '', text = ''] = COMMAND.exec(line) ?? [];
  // The engine would read `t5` as one name.
  const start = range + name + (/^[\d_]/.test(text) ? ' ' : '');
  if (/^((g|global|v|vglobal|norm(al?)?|au\w*|sil\w*)\b|(r|read|w |write )?\s*!)/.test(name + text))
    return [start + text];
  const delimiter = /^s(u|ub\w*)?$/.test(name) ? /^[^\w\s]/.exec(text)?.[0] : undefined;
  const tail = delimiter ? splitAt(splitPattern(text.slice(1), delimiter)[1], delimiter)[1] : text;
  const [end, rest] = splitAt(tail, '|');
  return [start + text.slice(0, text.length - tail.length) + end, ...splitCommands(rest)];
}
