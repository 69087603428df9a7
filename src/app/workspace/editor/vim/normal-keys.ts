/** Keys of normal mode that the engine lacks, or in which it differs from vim. */
import type { ActionFn, vimActions } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { Typing } from './typing.ts';

const EX_KEYS = { ZZ: 'x', ZQ: 'q!', '&': 's', 'g&': '%&&', '<C-g>': 'file', '<F1>': 'help' };
const NOT_SIMULATED = [
  'U',
  'K',
  'Q',
  'ga',
  'gd',
  'gf',
  'gt',
  'g;',
  'za',
  'zc',
  'zf',
  'zo',
  '<C-w>',
];

export function correctActions(vim: VimContext, typing: Typing): void {
  const { engine, buffer } = vim;
  const bind = (keys: string, action: ActionFn, context?: 'normal'): void => {
    engine.defineAction(keys, action);
    engine.mapCommand(keys, 'action', keys, {}, { context });
  };

  for (const [keys, line] of Object.entries(EX_KEYS)) bind(keys, () => vim.runEx(line));
  for (const keys of NOT_SIMULATED)
    bind(keys, () => vim.fail(new NotSimulatedError(keys)), 'normal');
  engine.map('<Tab>', '<C-i>', 'normal');

  bind(
    'V',
    function (this: vimActions, cm, { repeat }, state) {
      this['toggleVisualMode']?.(cm, { linewise: true, repeat: 1 }, state);
      if (repeat > 1) vim.feed(Array.from(`${repeat - 1}j`), false);
    },
    'normal',
  );

  const askCommand = (text: string): void =>
    vim.ask({
      label: ':',
      text,
      history: engine.getVimGlobalState_().exCommandHistoryController,
      close(line) {
        if (!line) return;
        vim.runEx(line);
        engine.getRegisterController().getRegister(':').setText(line);
      },
    });
  bind(':', (cm, { repeat }, { visualMode }) => {
    if (visualMode) engine.exitVisualMode(cm);
    askCommand(visualMode ? "'<,'>" : repeat > 1 ? `.,.+${repeat - 1}` : '');
  });
  bind('!', (_, _args, { visualMode }) =>
    visualMode ? vim.feed([':', '!'], false) : vim.fail(new NotSimulatedError('!')),
  );

  engine.defineAction(
    'newLineAndEnterInsertMode',
    function (this: vimActions, cm, { after, repeat }, state) {
      const { line } = buffer.getCursor();
      const origin = buffer.getLine(line);
      buffer.insertLines(after ? line : line - 1, ['']);
      typing.startLine(buffer.getCursor().line, origin);
      this.enterInsertMode(cm, { repeat }, state);
    },
  );

  engine.defineAction('paste', function (this: vimActions, cm, args, state) {
    const registers = engine.getRegisterController();
    const register = registers.getRegister(args.registerName);
    const { linewise, blockwise } = register;
    const { visualMode, visualLine } = state;
    const [text, replaced] = [register.toString(), buffer.getSelection()];
    if (text === '')
      return vim.fail(new VimError(`E353: Nothing in register ${args.registerName ?? '"'}`));
    if (visualMode && blockwise) return vim.fail(new NotSimulatedError('v_p'));
    const first = buffer.getCursor('start').line;
    this.continuePaste(cm, args, state, text, register);
    if (linewise) {
      const top = visualMode ? first : buffer.getCursor().line;
      const bottom = top + (text.split('\n').length - 1) * args.repeat - 1;
      Object.assign(state.marks, {
        '[': buffer.setBookmark({ line: top, ch: 0 }),
        ']': buffer.setBookmark(buffer.lineEnd(bottom)),
      });
    }
    const { line, ch } = buffer.getCursor();
    if (visualLine) {
      registers.unnamedRegister.setText(`${replaced}\n`, true);
      buffer.setCursor(buffer.textStart(first));
    } else if (!(args.after || visualMode || linewise || text.includes('\n')))
      buffer.setCursor(line, ch - 1);
    return undefined;
  });

  engine.defineAction(
    'setRegister',
    (_, { selectedCharacter: name = '"', repeat }, { inputState }) => {
      if (repeat > 1) inputState.pushRepeatDigit(String(repeat));
      if (name === '+' || name === '*') vim.fail(new VimError(vim.texts.clipboard));
      else inputState.registerName = name;
    },
  );

  engine.defineAction('joinLines', (cm, { repeat, keepSpaces }, { visualMode, sel }) => {
    const line = visualMode ? Math.min(sel.anchor.line, sel.head.line) : buffer.getCursor().line;
    const wanted = (visualMode ? Math.abs(sel.anchor.line - sel.head.line) : repeat - 1) || 1;
    if (visualMode) engine.exitVisualMode(cm);
    if (line === buffer.lastLine()) vim.fail();
    for (let left = Math.min(wanted, buffer.lastLine() - line); left > 0; left--) {
      const end = buffer.lineEnd(line);
      const needsSpace =
        !keepSpaces &&
        /\S$/.test(buffer.getLine(line)) &&
        /^\s*[^\s)]/.test(buffer.getLine(line + 1));
      buffer.replaceRange(
        needsSpace ? ' ' : '',
        end,
        keepSpaces ? { line: line + 1, ch: 0 } : buffer.textStart(line + 1),
      );
      buffer.setCursor(end);
    }
  });

  engine.defineAction('replaceInLine', function (this: vimActions, cm, args, state) {
    const { line, ch } = buffer.getCursor();
    if (ch + args.repeat > buffer.getLine(line).length) return vim.fail();
    if (args.selectedCharacter !== '\t') return this['replace']?.(cm, args, state);
    buffer.replaceRange('', { line, ch }, { line, ch: ch + args.repeat });
    for (let count = 0; count < args.repeat; count++) typing.edit('<Tab>');
    return buffer.setCursor(line, buffer.getCursor().ch - 1);
  });
  engine.mapCommand(
    'r<character>',
    'action',
    'replaceInLine',
    {},
    { context: 'normal', isEdit: true },
  );

  // The engine reads 08 as an octal number, and writes NaN.
  engine.defineAction('incrementNumberToken', (_, { increase, repeat }, { visualMode }) => {
    if (visualMode) return vim.fail(new NotSimulatedError('v_CTRL-A'));
    const { line, ch } = buffer.getCursor();
    const found = [...buffer.getLine(line).matchAll(/-?(0\d+)|-?\d+/g)].find(
      (each) => each.index + each[0].length > ch,
    );
    if (found === undefined) return vim.fail();
    const sum = BigInt(found[0]) + BigInt(increase ? repeat : -repeat);
    const text = String(sum).replace(/\d+/, (digits) =>
      digits.padStart(found[1]?.length ?? 0, '0'),
    );
    buffer.replaceRange(
      text,
      { line, ch: found.index },
      { line, ch: found.index + found[0].length },
    );
    return buffer.setCursor(line, found.index + text.length - 1);
  });
}
