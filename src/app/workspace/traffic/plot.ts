/** The data that the two plots of the visitors' chart share. */
import type { TrafficBucket, TrafficCount } from '../../../lib/traffic/visitors.ts';
import type { ChartColumn } from './chart-layout.ts';
import type { ChartScale, ChartSpan } from './time-axis.ts';

export interface ChartData extends ChartSpan {
  readonly buckets: readonly TrafficBucket[];
  /** Decides the colours. */
  readonly versions: readonly string[];
  /** Moments that get a vertical line, such as commands, oldest first. */
  readonly markers?: readonly { readonly at: number; readonly label?: string }[];
  /** Its start is marked on the time axis. */
  readonly period?: Pick<TrafficCount, 'scope' | 'since'>;
  /** The playhead. Later requests are dimmed. */
  readonly now?: number | undefined;
}

/** A plot's drawing area, in pixels. */
export interface PlotArea {
  readonly width: number;
  readonly height: number;
  /** The font size. */
  readonly em: number;
  readonly scale: ChartScale;
  readonly columns: readonly ChartColumn[];
  /** The positions of the vertical lines, which text must avoid. */
  readonly lines: readonly number[];
  readonly toY: (value: number) => number;
}
