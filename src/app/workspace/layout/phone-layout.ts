/**
 * Decides which panes a phone shows. An upright phone stacks a task's picture, text and console.
 * In the sandbox and in a low window, there are two panes, and tabs choose the second.
 */
import type { Areas, Layout, Pane, Wishes } from './pane-areas.ts';
import { FOLDED_CHART, type PaneSizes, PICTURE_BAR_HEIGHT, type Size } from './pane-sizes.ts';

/** The pane below the main pane. */
export type PhoneTab = 'panel' | 'console' | 'inspector';

export interface PhoneWishes {
  readonly tab: PhoneTab;
  /** With two panes: whether the console replaces the main pane above the lesson. */
  readonly isOutputAbove: boolean;
  /** The height in pixels that the close-up's drawing needs, while one is shown. */
  readonly drawing?: number | undefined;
  readonly isGuessing?: boolean | undefined;
  /** Set while the on-screen keyboard is open: where it types, and the window's height without it. */
  readonly keyboard?: { readonly pane: Pane; readonly fullHeight: number } | undefined;
}

/** The sizes of a stack. The task gets the rest. */
export interface Stack {
  /** The most pixels that the main area gets. */
  readonly main: number;
  /** The most rows of output that the console shows. */
  readonly rows: number;
  /** Whether the playback bar and the close-up's controls give their room to an open guess. */
  readonly hidesBars?: boolean;
}

const CHART = 96;
const HEIGHT_FOR_CHART = 660;
const HEIGHT_FOR_STACK = 540;
const USUAL_VIEW = 260;
const EDITOR = 320;

export const canStack = (height: number, { hasTask, hasPanel, phone }: Wishes): boolean =>
  phone !== undefined &&
  hasTask &&
  hasPanel &&
  (phone.keyboard?.fullHeight ?? height) >= HEIGHT_FOR_STACK;

export const phoneAreas = (window: Size, wishes: Wishes, phone: PhoneWishes): Areas =>
  canStack(window.height, wishes) ? stackedAreas(wishes, phone) : twoAreas(wishes, phone);

/** Above the keyboard, only the task and the pane that is typed in have room. */
function stackedAreas(
  { hasEditor, hasInspector, isTerminalEditing, content }: Wishes,
  { tab, keyboard }: PhoneWishes,
): Areas {
  const panel = tab === 'inspector' && hasInspector ? 'inspector' : 'panel';
  const view = content === 'none' ? undefined : 'main';
  const main = hasEditor ? 'editor' : view;
  if (keyboard === undefined) return { main, panel, console: 'console' };
  return keyboard.pane === main || isTerminalEditing
    ? { main, panel }
    : { panel, console: 'console' };
}

function twoAreas(
  { hasPanel, hasEditor, hasInspector }: Wishes,
  { tab, isOutputAbove }: PhoneWishes,
): Areas {
  const wanted = tab === 'inspector' && !hasInspector ? 'panel' : tab;
  const panel = wanted === 'panel' && !hasPanel ? 'console' : wanted;
  if (hasEditor) return { main: 'editor', panel };
  return { main: isOutputAbove && panel !== 'console' ? 'console' : 'main', panel };
}

export function phoneLayout(window: Size, wishes: Wishes, areas: Areas, sizes: PaneSizes): Layout {
  const isChartCramped = areas.main === 'editor' || window.height < HEIGHT_FOR_CHART;
  const chart = Math.min(sizes.chart, isChartCramped ? FOLDED_CHART : CHART);
  const layout = { areas, sizes: { ...sizes, chart }, isChartCramped };
  if (!canStack(window.height, wishes) || areas.panel === undefined) return layout;
  const { drawing, keyboard, isGuessing } = wishes.phone ?? {};
  if (isGuessing && drawing !== undefined && areas.main === 'main')
    return { ...layout, stack: { main: drawing, rows: 4, hidesBars: true } };
  const viewHeight = drawing === undefined ? USUAL_VIEW : drawing + PICTURE_BAR_HEIGHT;
  if (areas.main === undefined) return { ...layout, stack: { main: 0, rows: keyboard ? 5 : 12 } };
  return { ...layout, stack: { main: areas.main === 'editor' ? EDITOR : viewHeight, rows: 4 } };
}
