import type { Pos } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import { widenToLines } from './operators.ts';
import { compilePattern, splitPattern } from './pattern.ts';

/** Gives the engine's searches vim's patterns and 'ignorecase'. */
export class Search {
  /** The last pattern of `/`, `*`, `:s` or `:g`. */
  pattern = '';
  /** Whether 'hlsearch' applies: `:noh` suspends it until the next search. */
  isHighlighted = false;
  readonly #vim: VimContext;

  constructor(vim: VimContext) {
    this.#vim = vim;
    const { engine } = vim;
    const shared = engine.getVimGlobalState_();
    engine.defineMotion('findNext', (_, head, args, _state, { operator }) => {
      const target = vim.guard(() =>
        this.#find('', head, args.forward === !shared.isReversed, args.repeat),
      );
      return target && operator ? widenToLines(vim, head, target, args) : target;
    });
    for (const keys of ['*', '#', 'g*', 'g#']) {
      engine.mapCommand(keys, 'motion', keys, { toJumplist: true }, {});
      engine.defineMotion(keys, (cm, { line, ch }, { repeat }) => {
        const word = [...cm.getLine(line).matchAll(/[\p{L}\d_]+/gu)].find(
          (each) => each.index + each[0].length > ch,
        );
        if (word === undefined) return vim.fail(new VimError('E348: No string under cursor'));
        shared.isReversed = keys.endsWith('#');
        const pattern = keys.startsWith('g') ? word[0] : `\\<${word[0]}\\>`;
        return vim.guard(() =>
          this.#find(pattern, { line, ch: word.index }, !shared.isReversed, repeat),
        );
      });
    }
  }

  compile(pattern: string, ignoresCase?: boolean): RegExp {
    const { ignorecase, smartcase } = this.#vim.options.values;
    return compilePattern(
      pattern,
      ignoresCase ?? (ignorecase && !(smartcase && /(?<!\\)\p{Lu}/u.test(pattern))),
    );
  }

  /** Compiles a pattern and remembers it. An empty one stands for the last. */
  use(typed: string, ignoresCase?: boolean): RegExp {
    const { engine } = this.#vim;
    const pattern = typed || this.pattern;
    if (pattern === '') throw new VimError('E35: No previous regular expression');
    const query = this.compile(pattern, ignoresCase);
    this.pattern = pattern;
    this.isHighlighted = true;
    engine.getVimGlobalState_().query = query;
    engine.getRegisterController().getRegister('/').setText(pattern);
    return query;
  }

  /** Returns the next line after or before `from` that has a match. */
  readonly findLine = (pattern: string, isForward: boolean, from?: number): number => {
    const { buffer } = this.#vim;
    const line = from ?? buffer.getCursor().line;
    if (line < 0 && buffer.getLine(0).search(this.use(pattern)) >= 0) return 0;
    return this.#find(pattern, isForward ? buffer.lineEnd(line) : { line, ch: 0 }, isForward, 1)
      .line;
  };

  notFound(): VimError {
    return new VimError(`E486: Pattern not found: ${this.pattern}`);
  }

  /** Opens the prompt of `/` or `?`. */
  ask(jump: () => void): void {
    const { engine, cm } = this.#vim;
    const { isReversed, searchHistoryController: history } = engine.getVimGlobalState_();
    const label = isReversed ? '?' : '/';
    const accept = (answer: string): RegExp => {
      const [pattern, offset] = splitPattern(answer, label);
      if (/^([esb]?[+-]?\d+|[esb+-]|;.*)$/.test(offset))
        throw new NotSimulatedError(label + answer);
      this.#vim.say(label + answer);
      return this.use(pattern);
    };
    this.#vim.ask({
      label,
      history,
      close: (answer) => {
        if (answer !== undefined && this.#vim.guard(() => accept(answer))) jump();
        // A key without a meaning drops the pending operator, and keeps the selection.
        else engine.handleKey(cm, '<Nop>', 'user');
      },
    });
  }

  #find(pattern: string, from: Pos, isForward: boolean, count: number): Pos {
    const { buffer, options } = this.#vim;
    const starts = Array.from(buffer.getValue().matchAll(this.use(pattern)), ({ index }) => index);
    if (starts.length === 0) throw this.notFound();
    // The cursor cannot be on a line break, so a match there counts as reached from the last character.
    const isAtEnd = isForward && from.ch === buffer.getLine(from.line).length - 1;
    const offset = buffer.indexFromPos(from) + Number(isAtEnd);
    const index = isForward
      ? starts.findLastIndex((start) => start <= offset) + count
      : starts.findLastIndex((start) => start < offset) + 1 - count;
    if (starts[index] === undefined) {
      const [code, edge, other] = isForward ? [385, 'BOTTOM', 'TOP'] : [384, 'TOP', 'BOTTOM'];
      if (!options.values.wrapscan)
        throw new VimError(`E${code}: Search hit ${edge} without match for: ${this.pattern}`);
      this.#vim.say(`search hit ${edge}, continuing at ${other}`);
    }
    return buffer.posFromIndex(starts.at(index % starts.length) ?? 0);
  }
}
