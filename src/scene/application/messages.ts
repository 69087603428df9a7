import type { AssumedCall } from '../../lib/assumptions.ts';
import type { BrokenReference } from '../../worker/protocol.ts';

/** The texts that the application view's picture and text form need. */
export interface ApplicationMessages {
  readonly clusterWide: string;
  readonly inCluster: (name: string) => string;
  readonly noPods: string;
  readonly notReady: string;
  readonly standIn: string;
  readonly loadAndTarget: string;
  readonly selector: string;
  readonly endpoints: (count: number) => string;
  readonly externalIP: string;
  readonly template: string;
  readonly restarts: (count: number) => string;
  readonly revision: (revision: number) => string;
  readonly more: (count: number) => string;
  readonly refersTo: (objects: string) => string;
  readonly brokenTo: (objects: string) => string;
  /** Counts the objects that the map leaves out. */
  readonly notDrawn: (count: number) => string;
  readonly assumedCall: (caller: string, service: string) => string;
  readonly observedCall: (caller: string, service: string) => string;
  readonly needs: Readonly<Record<'required' | 'optional', string>>;
  /** Says where a call was found. */
  readonly sources: Readonly<Record<AssumedCall['source']['in'], (name: string) => string>>;
  /** For each kind of problem: one line for each side of the reference. */
  readonly problems: Readonly<
    Record<BrokenReference['type'], (wanted: string, found: string) => readonly string[]>
  >;
}
