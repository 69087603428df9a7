/**
 * Divides a laptop's or a desktop's window among the panes. All sizes are in pixels.
 *
 *     top bar, with the main pane's tabs
 *     lesson panel | editor | main pane | inspector
 *                  | playback bar       |
 *                  | visitors' chart    |
 *                  | console            |
 */
import { pictureRooms } from '../../../lib/picture/rooms.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The panes that have a divider. The main pane gets the rest. */
export type SizedPane = 'panel' | 'editor' | 'console' | 'inspector';

/** The sizes that the user has chosen, as shares of the window's width or height. */
export type Shares = Readonly<Partial<Record<SizedPane, number | undefined>>>;

/** The visitors' chart is only a headline, shares with a console in use, or takes an idle console's room. */
export type ChartSize = 'folded' | 'shared' | 'large';

/** The content that sizes the main pane, if not the cluster: a close-up, one with its sentences, or nothing. */
export type MainContent = 'picture' | 'explained-picture' | 'none';

export interface Arrangement {
  readonly content?: MainContent | undefined;
  /** Whether the panel has a task's text. */
  readonly hasTask?: boolean;
  readonly chart?: ChartSize | undefined;
  /** Whether the chart keeps its axes, even if a close-up must shrink for them. */
  readonly needsWholeChart?: boolean | undefined;
  readonly hasDiagram?: boolean | undefined;
  readonly hasPanel: boolean;
  readonly hasEditor: boolean;
  readonly hasInspector?: boolean;
  /** Whether the active terminal runs the editor, which then gets most of the console's room. */
  readonly isTerminalEditing?: boolean | undefined;
  /** Whether the editor was opened for a program, whose lines are longer than a manifest's. */
  readonly isEditingCode?: boolean | undefined;
  /** Whether the welcome screen's demo is shown, whose picture gets that room. */
  readonly isDemo?: boolean | undefined;
  readonly shares?: Shares;
}

/** A pane's width, or the console's height, and the range in which its divider moves. */
export interface Extent {
  readonly size: number;
  readonly min: number;
  readonly max: number;
}

export interface PaneSizes extends Readonly<Record<SizedPane, Extent>> {
  readonly main: Size;
  /** The chart's part of `console.size`. Nothing above the two moves when it changes. */
  readonly chart: number;
}

const TOP_BAR_HEIGHT = 40;
const PLAYBACK_BAR_HEIGHT = 46;
/** The rows below a close-up's drawing. */
export const PICTURE_BAR_HEIGHT = 28;
export const EXPLANATION_HEIGHT = 40;
/** The console's character cell, and the room around its text for padding, scrollbar and buttons. */
export const CONSOLE_CELL: Size = { width: 8, height: 18 };
export const CONSOLE_FRAME: Size = { width: 62, height: 10 };

const SMALLEST = {
  panel: 240,
  editor: 280,
  inspector: 260,
  mainWidth: 200,
  mainHeight: 120,
  barWidth: 380,
  consoleRows: 3,
  rowsBelowPicture: 8,
  browser: 300,
};
/** A task's panel grows to this width, as far as it leaves the other width to the panes beside it. */
const TASK_PANEL = 400;
const BESIDE_TASK = 966;
export const FEW_ROWS = 5;
export const FOLDED_CHART = 25;
/** The least height of a chart with readable axes, and the part of it that the console gives. */
const SMALL_CHART = 112;
const CHART_FROM_CONSOLE = 3 * CONSOLE_CELL.height;
const CLOSED: Extent = { size: 0, min: 0, max: 0 };

const clamp = (value: number, min: number, max: number): number =>
  Math.round(Math.max(min, Math.min(max, value)));

const consoleHeight = (rows: number): number => rows * CONSOLE_CELL.height + CONSOLE_FRAME.height;

/** Returns 12 rows for a window of 650 px, and one more for each further 40 px. */
const consoleRows = (height: number): number => 12 + Math.floor((height - 640) / 40);

export function paneSizes(
  { width, height }: Size,
  {
    hasPanel,
    hasEditor,
    hasInspector = false,
    isTerminalEditing,
    isEditingCode,
    isDemo,
    chart,
    needsWholeChart,
    hasDiagram,
    content,
    hasTask,
    shares = {},
  }: Arrangement,
): PaneSizes {
  function extent(pane: SizedPane, usual: number, min: number, max: number): Extent {
    const chosen = (shares[pane] ?? NaN) * (pane === 'console' ? height : width);
    return { size: clamp(Number.isFinite(chosen) ? chosen : usual, min, max), min, max };
  }
  const forEditor = hasEditor ? SMALLEST.editor : 0;
  const forMiddle = Math.max(SMALLEST.barWidth, SMALLEST.mainWidth + forEditor);
  const forSides = width - forMiddle;
  const forInspector = hasInspector ? SMALLEST.inspector : 0;
  const leastPanel = hasTask ? clamp(width - BESIDE_TASK, 290, TASK_PANEL) : 290;
  const panel = hasPanel
    ? extent(
        'panel',
        clamp(0.2635 * width, leastPanel, 460),
        SMALLEST.panel,
        forSides - forInspector,
      )
    : CLOSED;
  const inspector = hasInspector
    ? extent('inspector', clamp(0.25 * width, 300, 400), forInspector, forSides - panel.size)
    : CLOSED;
  const rest = width - panel.size - inspector.size;
  const editorShare = isEditingCode ? 0.49 : 0.4075;
  const widestEditor = content ? Math.min(680, rest - pictureRooms.shared.width) : 680;
  const editor = hasEditor
    ? extent(
        'editor',
        isTerminalEditing
          ? clamp(0.66 * rest, 320, 860)
          : clamp(editorShare * rest, 320, widestEditor),
        forEditor,
        rest - SMALLEST.mainWidth,
      )
    : CLOSED;
  const belowBars = height - TOP_BAR_HEIGHT - PLAYBACK_BAR_HEIGHT;
  const hasPicture = content !== undefined && content !== 'none';
  const forRows = consoleHeight(
    (hasPicture || hasDiagram) && !isTerminalEditing && !isDemo
      ? SMALLEST.rowsBelowPicture
      : FEW_ROWS,
  );
  const below = hasPicture ? roomBelow(content, belowBars) : Infinity;
  // Between a close-up and the console's rows, a laptop has room only for a low chart.
  const leastChart = needsWholeChart
    ? SMALL_CHART
    : clamp(below - forRows, FOLDED_CHART, SMALL_CHART);
  const forChart = chart ? leastChart : 0;
  const rowsBelow = Math.floor((below - forChart - CONSOLE_FRAME.height) / CONSOLE_CELL.height);
  const usual = consoleHeight(isTerminalEditing || isDemo ? FEW_ROWS : consoleRows(height));
  const console = extent(
    'console',
    Math.min(
      chart ? forChart + Math.max(usual - CHART_FROM_CONSOLE, forRows) : usual,
      forChart + Math.max(forRows, consoleHeight(rowsBelow)),
    ),
    forChart + consoleHeight(SMALLEST.consoleRows),
    belowBars - SMALLEST.mainHeight,
  );
  const main = { width: rest - editor.size, height: belowBars - console.size };
  return {
    panel,
    editor,
    console,
    inspector,
    main,
    chart: chart ? chartHeight(chart, console.size, forChart, forRows) : 0,
  };
}

/** Returns the most that the console and the chart may take, so that a close-up keeps its height. */
function roomBelow(content: MainContent, height: number): number {
  const around = PICTURE_BAR_HEIGHT + (content === 'picture' ? 0 : EXPLANATION_HEIGHT);
  return height - pictureRooms.full.height - around;
}

/** The width at which neither is cramped. */
export const PICTURE_AND_BROWSER = pictureRooms.shared.width + SMALLEST.browser;

/** Returns the browser's part of a main pane that it shares with a close-up, or 0 if both do not fit. */
export const browserWidthIn = (width: number): number =>
  width < pictureRooms.phone.width + SMALLEST.browser
    ? 0
    : clamp(width - pictureRooms.shared.width, SMALLEST.browser, 0.38 * width);

function chartHeight(size: ChartSize, room: number, least: number, forRows: number): number {
  if (size === 'folded') return FOLDED_CHART;
  return size === 'large'
    ? clamp(room - forRows, least, 320)
    : clamp(room - consoleHeight(12), least, 180);
}
