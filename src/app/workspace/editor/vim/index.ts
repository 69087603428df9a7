/**
 * Vim's keys for Monaco. CodeMirror's Vim engine has the modes, counts, motions, text objects,
 * registers and `.`. This folder connects it to Monaco and to files, and corrects it where
 * tests/vim/cases.jsonl shows that the real vim differs.
 */
import type { AttachKeyMode } from '../key-mode.ts';
import { listenToInput } from './input.ts';
import { keysOf } from './key-names.ts';
import { vimMessages } from './messages.ts';
import { MonacoScreen } from './screen.ts';
import { VimSession } from './session.ts';
import './vim.css';

export const attach: AttachKeyMode = (host) => {
  const screen = new MonacoScreen(host);
  const session = new VimSession(host, screen, vimMessages);
  const input = listenToInput(host.editor, session, screen);
  return {
    press: (key) => keysOf(key).forEach((name) => session.press(name)),
    dispose() {
      for (const part of [input, session, screen]) part.dispose();
    },
  };
};
