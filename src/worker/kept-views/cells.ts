/** The stored form of views: a flat table of cells, so that one rule applies and merges all changes. */
import {
  maxListedFailures,
  maxListedRequests,
  noCount,
  type TrafficBucket,
  type TrafficCount,
  type VisitorRequest,
  type VisitorStream,
} from '../../lib/traffic/visitors.ts';
import { groupObjectViews, type ObjectView } from '../../views/observer/object-views.ts';
import type {
  Activity,
  HollowNodeView,
  LessonView,
  MachineView,
  TerminalText,
  ViewUpdate,
} from '../protocol.ts';

/** The value of a cell, by the part of the views that it belongs to. */
export interface CellValues {
  object: ObjectView;
  machine: MachineView;
  hollowNode: HollowNodeView;
  sentence: Activity;
  /** Its text is the last `length` characters of its `text` cells. */
  terminal: Omit<TerminalText, 'text'> & { readonly length: number };
  text: { readonly terminal: string; readonly text: string };
  pane: Pick<ViewUpdate, 'openFiles' | 'notSimulated' | 'browser'>;
  streams: readonly VisitorStream[];
  count: TrafficCount;
  bucket: TrafficBucket;
  requests: readonly VisitorRequest[];
  failures: readonly VisitorRequest[];
  lesson: LessonView;
}

export type Part = keyof CellValues;

export interface CellChange {
  readonly id: string;
  readonly part: Part;
  /** Undefined if the cell is deleted. */
  readonly value: CellValues[Part] | undefined;
  /** Whether the cell did not exist before. */
  readonly isNew: boolean;
  /** An estimate of the memory that it takes. */
  readonly bytes: number;
}

/** All cells of one time by id, in the order of their creation. */
export type Cells = Map<string, CellChange>;

export function applyChanges(cells: Cells, changes: readonly CellChange[]): void {
  for (const change of changes) {
    if (change.value === undefined) cells.delete(change.id);
    else cells.set(change.id, change);
  }
}

/** Returns changes with the effect of both lists. A cell that came and went leaves nothing. */
export function mergeChanges(
  earlier: readonly CellChange[],
  later: readonly CellChange[],
): CellChange[] {
  const merged: Cells = new Map(earlier.map((change) => [change.id, change]));
  for (const change of later) {
    const { id, part, value, bytes } = change;
    const { isNew } = merged.get(id) ?? change;
    if (isNew && value === undefined) merged.delete(id);
    else merged.set(id, isNew === change.isNew ? change : { id, part, value, isNew, bytes });
  }
  return [...merged.values()];
}

/** Returns the whole state as an update. Messages in flight and ticks are not kept. */
export function viewsOf(cells: Cells, now: number): ViewUpdate {
  const parts: Partial<Record<Part, unknown[]>> = {};
  for (const { part, value } of cells.values()) (parts[part] ??= []).push(value);
  const all = <Name extends Part>(part: Name) => (parts[part] ?? []) as CellValues[Name][];
  const textOf = (terminal: string, length: number): string => {
    const pieces = all('text').filter((piece) => piece.terminal === terminal);
    return pieces
      .map(({ text }) => text)
      .join('')
      .slice(-length);
  };
  const [lesson] = all('lesson');
  const [streams = []] = all('streams');
  const traffic = {
    streams,
    count: all('count')[0] ?? noCount,
    buckets: all('bucket'),
    requests: all('requests').flat().slice(-maxListedRequests),
    failures: all('failures').flat().slice(-maxListedFailures),
  };
  return {
    ...{ now, reset: true, removed: [], flights: [], ticks: [] },
    ...groupObjectViews(all('object')),
    machines: all('machine'),
    ...(parts.hollowNode && { hollowNodes: all('hollowNode') }),
    ...(parts.sentence && { story: all('sentence') }),
    terminals: all('terminal').map(({ length, ...view }) => ({
      ...view,
      text: textOf(view.terminal, length),
    })),
    ...(Object.assign({}, ...all('pane')) as CellValues['pane']),
    ...(streams.length > 0 && { traffic }),
    ...(lesson && { lesson }),
  };
}
