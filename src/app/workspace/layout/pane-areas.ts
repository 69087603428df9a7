/** Decides which panes are shown, and in which area of the page's grid. */
import {
  PICTURE_AND_BROWSER,
  type ChartSize,
  type MainContent,
  type PaneSizes,
  paneSizes,
  type Shares,
  type Size,
} from './pane-sizes.ts';
import { phoneAreas, phoneLayout, type PhoneWishes, type Stack } from './phone-layout.ts';

export const PANES = ['panel', 'editor', 'main', 'console', 'inspector'] as const;
export type Pane = (typeof PANES)[number];

export interface Wishes {
  readonly hasPanel: boolean;
  readonly hasEditor: boolean;
  readonly hasInspector: boolean;
  readonly hasTask: boolean;
  readonly content?: MainContent | undefined;
  readonly hasLongFile?: boolean;
  /** Whether the user has asked for the browser beside the close-up. */
  readonly needsBrowser?: boolean;
  readonly isTerminalEditing?: boolean;
  readonly isEditingCode?: boolean;
  readonly isDemo?: boolean;
  readonly chart?: ChartSize | undefined;
  readonly hasChartDetails?: boolean;
  readonly hasDiagram?: boolean;
  readonly maximised?: Pane | undefined;
  readonly shares?: Shares;
  /** Set on a phone. */
  readonly phone?: PhoneWishes | undefined;
}

/** The pane that each area shows. An area is named after its usual pane, and is closed if empty. */
export type Areas = Readonly<Partial<Record<Pane, Pane | undefined>>>;

export interface Layout {
  readonly areas: Areas;
  readonly sizes: PaneSizes;
  /** Whether the editor has the window's height, beside the playback bar and the console. */
  readonly isEditorTall?: boolean;
  /** Whether there is room only for the chart's headline: below an object's close-up in a low window, or on a crowded phone. */
  readonly isChartCramped: boolean;
  /** Set while a phone shows a task together with its console. */
  readonly stack?: Stack;
}

/** The widths in pixels that two and three panes need side by side, next to the lesson panel. */
const TWO_PANES = 700;
const THREE_PANES = 1280;
/** The least width of the playback bar and the console beside the editor. */
const BESIDE_TALL_EDITOR = 540;
/** The least height of a chart that has bars below its headline. */
const LOWEST_CHART = 56;

export function layoutFor(window: Size, wishes: Wishes): Layout {
  const { hasPanel, shares = {}, phone } = wishes;
  const room = paneSizes(window, { hasPanel, hasEditor: false }).main.width;
  const areas =
    maximisedAreas(wishes) ??
    (phone ? phoneAreas(window, wishes, phone) : desktopAreas(wishes, room));
  const sizes = paneSizes(window, {
    hasPanel: areas.panel !== undefined,
    hasEditor: areas.editor !== undefined,
    hasInspector: areas.inspector !== undefined,
    isTerminalEditing: wishes.isTerminalEditing,
    isEditingCode: wishes.isEditingCode,
    isDemo: wishes.isDemo,
    chart: wishes.chart,
    needsWholeChart: wishes.hasChartDetails === true || phone !== undefined,
    hasDiagram: wishes.hasDiagram,
    content: wishes.content,
    hasTask: wishes.hasTask,
    shares,
  });
  if (phone) return phoneLayout(window, wishes, areas, sizes);
  const { content, hasLongFile, needsBrowser, isTerminalEditing } = wishes;
  if (areas.editor && needsBrowser && !isTerminalEditing && sizes.main.width < PICTURE_AND_BROWSER)
    return layoutFor(window, { ...wishes, hasEditor: false });
  const isEditorTall =
    areas.editor !== undefined &&
    content !== undefined &&
    hasLongFile === true &&
    sizes.main.width >= BESIDE_TALL_EDITOR;
  const isChartCramped = wishes.chart !== 'folded' && sizes.chart > 0 && sizes.chart < LOWEST_CHART;
  return { areas, sizes, isEditorTall, isChartCramped };
}

/** A lesson's task stays beside a maximised pane, and so do the details of a clicked object. */
function maximisedAreas(wishes: Wishes): Areas | undefined {
  const { maximised: main, hasPanel, hasEditor, hasInspector, hasTask, phone } = wishes;
  const isOpen = { panel: hasPanel, editor: hasEditor, inspector: hasInspector };
  if (main === undefined || (main !== 'main' && main !== 'console' && !isOpen[main]))
    return undefined;
  if (phone || main === 'panel') return { main };
  return {
    main,
    panel: hasPanel && hasTask ? 'panel' : undefined,
    inspector: hasInspector && main === 'main' ? 'inspector' : undefined,
  };
}

/** Without room for all, the inspector replaces the sandbox's panel, or a lesson's editor. */
function desktopAreas(
  { hasPanel, hasEditor, hasInspector, hasTask, isDemo, content }: Wishes,
  room: number,
): Areas {
  const isInPanel =
    hasInspector && hasPanel && room < (hasTask || isDemo ? TWO_PANES : THREE_PANES);
  const inspector = hasInspector && !isInPanel ? 'inspector' : undefined;
  const editor = hasEditor && (!inspector || room >= THREE_PANES) ? 'editor' : undefined;
  const main = editor && room < TWO_PANES ? editor : content === 'none' ? 'console' : 'main';
  return {
    ...(hasPanel && { panel: isInPanel ? 'inspector' : 'panel' }),
    editor: main === 'editor' ? undefined : editor,
    main,
    console: main === 'console' ? undefined : 'console',
    inspector,
  };
}
