/** Decides which panes are shown, and in which area of the page's grid. */
import {
  type ChartSize,
  FOLDED_CHART,
  type PaneSizes,
  paneSizes,
  type Shares,
  type Size,
} from './pane-sizes.ts';

export const PANES = ['panel', 'editor', 'main', 'console', 'inspector'] as const;
export type Pane = (typeof PANES)[number];

/** The pane below the main pane on a phone. */
export type PhoneTab = 'panel' | 'console' | 'inspector';

export interface Wishes {
  readonly hasPanel: boolean;
  readonly hasEditor: boolean;
  readonly hasInspector: boolean;
  readonly hasTask: boolean;
  readonly isTerminalEditing?: boolean;
  readonly isEditingCode?: boolean;
  readonly isDemo?: boolean;
  readonly chart?: ChartSize | undefined;
  readonly maximised?: Pane | undefined;
  readonly shares?: Shares;
  /** Set on a phone. With `isOutputAbove`, the console replaces the main pane above the lesson. */
  readonly phone?: { readonly tab: PhoneTab; readonly isOutputAbove: boolean } | undefined;
}

/** The pane that each area shows. An area is named after its usual pane, and is closed if empty. */
export type Areas = Readonly<Partial<Record<Pane, Pane | undefined>>>;

export interface Layout {
  readonly areas: Areas;
  readonly sizes: PaneSizes;
  /** Whether a phone has room only for the chart's headline: beside the editor or the keyboard, or in landscape. */
  readonly isChartCramped: boolean;
}

/** The widths in pixels that two and three panes need side by side, next to the lesson panel. */
const TWO_PANES = 700;
const THREE_PANES = 1280;
const PHONE_CHART = 96;
const PHONE_HEIGHT_FOR_CHART = 660;

export function layoutFor(window: Size, wishes: Wishes): Layout {
  const { hasPanel, shares = {}, phone } = wishes;
  const room = paneSizes(window, { hasPanel, hasEditor: false }).main.width;
  const areas =
    maximisedAreas(wishes) ?? (phone ? phoneAreas(wishes, phone) : desktopAreas(wishes, room));
  const sizes = paneSizes(window, {
    hasPanel: areas.panel !== undefined,
    hasEditor: areas.editor !== undefined,
    hasInspector: areas.inspector !== undefined,
    isTerminalEditing: wishes.isTerminalEditing,
    isEditingCode: wishes.isEditingCode,
    isDemo: wishes.isDemo,
    chart: wishes.chart,
    shares,
  });
  if (!phone) return { areas, sizes, isChartCramped: false };
  const isChartCramped = areas.main === 'editor' || window.height < PHONE_HEIGHT_FOR_CHART;
  const chart = Math.min(sizes.chart, isChartCramped ? FOLDED_CHART : PHONE_CHART);
  return { areas, sizes: { ...sizes, chart }, isChartCramped };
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

function phoneAreas(
  { hasPanel, hasEditor, hasInspector }: Wishes,
  { tab, isOutputAbove }: NonNullable<Wishes['phone']>,
): Areas {
  const wanted = tab === 'inspector' && !hasInspector ? 'panel' : tab;
  const panel = wanted === 'panel' && !hasPanel ? 'console' : wanted;
  if (hasEditor) return { main: 'editor', panel };
  return { main: isOutputAbove && panel !== 'console' ? 'console' : 'main', panel };
}

/** Without room for all, the inspector replaces the sandbox's panel, or a lesson's editor. */
function desktopAreas(
  { hasPanel, hasEditor, hasInspector, hasTask, isDemo }: Wishes,
  room: number,
): Areas {
  const isInPanel =
    hasInspector && hasPanel && room < (hasTask || isDemo ? TWO_PANES : THREE_PANES);
  const inspector = hasInspector && !isInPanel ? 'inspector' : undefined;
  const editor = hasEditor && (!inspector || room >= THREE_PANES) ? 'editor' : undefined;
  return {
    ...(hasPanel && { panel: isInPanel ? 'inspector' : 'panel' }),
    ...(room >= TWO_PANES ? { editor, main: 'main' } : { main: editor ?? 'main' }),
    console: 'console',
    inspector,
  };
}
