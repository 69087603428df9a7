import { expect, test } from 'vitest';
import { layoutFor } from './pane-areas.ts';

const lesson = { hasPanel: true, hasEditor: false, hasInspector: false, hasTask: true };
const typingIn = (pane) => ({ keyboard: { pane, fullHeight: 750 } });

test.each([
  ['reading', {}, {}, 'main panel console'],
  ['the console has the focus', { tab: 'console' }, {}, 'main panel console'],
  ['no picture', {}, { content: 'none' }, 'panel console'],
  ['editing', {}, { hasEditor: true }, 'editor panel console'],
  ['inspecting', { tab: 'inspector' }, { hasInspector: true }, 'main inspector console'],
  ['typing a command', typingIn('console'), { hasEditor: true }, 'panel console'],
  ['typing an answer', typingIn('panel'), {}, 'panel console'],
  ['typing an address', typingIn('main'), {}, 'main panel'],
  ['typing a manifest', typingIn('editor'), { hasEditor: true }, 'editor panel'],
  ['vim opens', typingIn('console'), { hasEditor: true, isTerminalEditing: true }, 'editor panel'],
  ['vim has closed', typingIn('editor'), {}, 'panel console'],
  ['a maximised console', {}, { maximised: 'console' }, 'console'],
  ['the sandbox', { tab: 'console' }, { hasTask: false }, 'main console'],
])('the panes of an upright phone: %s', (_, phone, wishes, shown) => {
  const { areas } = layoutFor(
    { width: 390, height: phone.keyboard ? 420 : 750 },
    { ...lesson, ...wishes, phone: { tab: 'panel', ...phone } },
  );
  expect([areas.main, areas.panel, areas.console].filter(Boolean).join(' ')).toBe(shown);
});
