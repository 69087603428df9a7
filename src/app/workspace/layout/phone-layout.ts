/** Decides which panes a phone shows. */
import type { Areas, Layout, Wishes } from './pane-areas.ts';
import { FOLDED_CHART, type PaneSizes, type Size } from './pane-sizes.ts';

/** The pane below the main pane. */
export type PhoneTab = 'panel' | 'console' | 'inspector';

export interface PhoneWishes {
  readonly tab: PhoneTab;
  /** Whether the console replaces the main pane above the lesson. */
  readonly isOutputAbove: boolean;
}

const CHART = 96;
const HEIGHT_FOR_CHART = 660;

export function phoneAreas(
  { hasPanel, hasEditor, hasInspector }: Wishes,
  { tab, isOutputAbove }: PhoneWishes,
): Areas {
  const wanted = tab === 'inspector' && !hasInspector ? 'panel' : tab;
  const panel = wanted === 'panel' && !hasPanel ? 'console' : wanted;
  if (hasEditor) return { main: 'editor', panel };
  return { main: isOutputAbove && panel !== 'console' ? 'console' : 'main', panel };
}

export function phoneLayout(window: Size, areas: Areas, sizes: PaneSizes): Layout {
  const isChartCramped = areas.main === 'editor' || window.height < HEIGHT_FOR_CHART;
  const chart = Math.min(sizes.chart, isChartCramped ? FOLDED_CHART : CHART);
  return { areas, sizes: { ...sizes, chart }, isChartCramped };
}
