/** The levels of detail. The layout uses the first one at which the application fits the pane. */
import type { ApplicationMessages } from './messages.ts';
import type { Slot } from './slots.ts';

export interface Detail {
  /** A Pod shows its name, only the part that its workload's name lacks, or no text. */
  readonly pods: 'name' | 'suffix' | 'dot';
  /** Labels that all of a workload's Pods share are on each Pod, once on the workload, or left out. */
  readonly labels: 'pod' | 'workload' | 'none';
  /** Whether to show addresses, rules, keys, and ReplicaSets outside a rollout. */
  readonly hasFacts: boolean;
  /** Set to show selectors even without the other facts. */
  readonly hasSelectors?: true;
  /** Set to fill spare room with images, Pod IPs, restarts, conditions, rules and further labels. */
  readonly hasExtras?: boolean;
  /** Whether a workload's Pods are beside its name instead of below it. */
  readonly isInline: boolean;
}

export const DETAILS: readonly [Detail, ...Detail[]] = [
  { pods: 'name', labels: 'pod', hasFacts: true, isInline: false },
  { pods: 'name', labels: 'workload', hasFacts: true, isInline: false },
  { pods: 'name', labels: 'workload', hasFacts: false, hasSelectors: true, isInline: false },
  { pods: 'name', labels: 'workload', hasFacts: false, isInline: false },
  { pods: 'name', labels: 'workload', hasFacts: false, isInline: true },
  { pods: 'suffix', labels: 'workload', hasFacts: false, isInline: false },
  { pods: 'suffix', labels: 'workload', hasFacts: false, isInline: true },
  { pods: 'suffix', labels: 'none', hasFacts: false, isInline: false },
  { pods: 'suffix', labels: 'none', hasFacts: false, isInline: true },
  { pods: 'dot', labels: 'none', hasFacts: false, isInline: true },
  { pods: 'dot', labels: 'none', hasFacts: false, isInline: false },
];

export interface DrawingStyle extends Detail {
  readonly podsPerRow: number;
}

export interface DrawingContext extends DrawingStyle {
  readonly messages: ApplicationMessages;
  /** The slots by the key of their group. A group without any is drawn as a summary. */
  readonly slots: ReadonlyMap<string, readonly Slot[] | undefined>;
}
