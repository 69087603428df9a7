/** Keeps over a reload what is not in the session yet: unfinished lines, waiting inputs and the open file. */
import type { Line } from '../../../lib/terminal/tab-completion.ts';
import type { Input, SessionFile } from '../../../worker/protocol.ts';
import { hasInput } from '../../session/work.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
import { keeper } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { isNarrow } from '../../ui/breakpoints.ts';
import { type ChartState, chartState } from '../traffic/chart-state.svelte.ts';
import type { CloseUpTarget } from '../picture/target.ts';
import { panes } from './panes.svelte.ts';
import { read, write } from '../../session/session-keeper.ts';
import { collectSnapshotParts } from '../../session/snapshot-parts.ts';
import { decodeChecked, encodeChecked, historyHash } from '../../session/view-snapshot.ts';

const KEY = 'kubarium.tab-state';
const FORMAT = '1';

interface TabState {
  /** The stored session's key. An untouched cluster is not stored. */
  readonly key: string | undefined;
  /** The inputs that it lacks, and its `historyHash` without them. */
  readonly inputs: readonly Input[];
  readonly history: number | undefined;
  /** The line of each terminal, and the terminals' order. */
  readonly lines: readonly Line[];
  readonly order: readonly number[];
  readonly chart?: ChartState;
  readonly closeUp?: {
    readonly target: CloseUpTarget | undefined;
    readonly isShown: boolean;
    readonly wantsBrowser: boolean | undefined;
  };
  readonly editor: { readonly isVisible: boolean; readonly path?: string | undefined };
}

export function saveTabState(): void {
  const { key, stored } = keeper.slot ?? {};
  const hasEarlyInputs = key !== undefined && heldInputs.inputs.length > 0;
  if (stored === undefined && !lifecycle.hasStarted && !hasEarlyInputs) return;
  const inputs = [...heldInputs.unsaved, ...heldInputs.inputs];
  const path = panes.editorRequest?.path ?? collectSnapshotParts().editor?.path;
  const state: TabState = {
    key: stored && key,
    inputs,
    history: stored && inputs.length > 0 ? historyHash(stored.session) : undefined,
    lines: shell.all.map(({ editor }) => editor.line),
    order: shell.order,
    chart: { ...chartState },
    closeUp: {
      target: panes.closeUpTarget,
      isShown: panes.main === 'close-up',
      wantsBrowser: panes.wantsBrowser,
    },
    editor: { isVisible: panes.isEditorOpen && world.openFiles.length === 0, path },
  };
  write('session', KEY, encodeChecked(state, FORMAT));
}

/** Restores the state that this tab had with a session. A new tab opens the snapshot's file. */
export function restoreTabState(key?: string, session?: SessionFile): void {
  const found = decodeChecked(read('session', KEY), FORMAT) as TabState | undefined;
  const state = found?.key === key ? found : undefined;
  const { path, isVisible } = (state ?? lifecycle.snapshot)?.editor ?? {};
  // On a phone, the editor would cover the picture.
  if (isVisible && !isNarrow()) {
    panes.editorRequest = path === undefined ? {} : { path };
    panes.openedPath = path;
    panes.isEditorOpen = true;
  }
  if (state === undefined) return;
  const inputs = session && state.history === historyHash(session) ? state.inputs : [];
  heldInputs.inputs = [...inputs, ...heldInputs.inputs];
  // The session has changed: by these inputs, or in another tab.
  if (inputs !== state.inputs)
    heldInputs.dropped = state.inputs.filter((each) => !session || !hasInput(session, each));
  panes.closeUpTarget = state.closeUp?.target;
  panes.wantsBrowser = state.closeUp?.wantsBrowser;
  if (state.closeUp?.target && state.closeUp.isShown) panes.choose('close-up');
  shell.order = state.order;
  Object.assign(chartState, state.chart);
  for (const [index, { text, cursor }] of state.lines.entries()) {
    const terminal = shell.terminal(index + 1);
    if (terminal.editor.line.text === '') terminal.editor.set(text, cursor);
    if (inputs.length > 0)
      terminal.sent = heldInputs.linesOf(terminal.feed.terminal).map((each) => each.text);
    terminal.view?.redraw();
  }
}
