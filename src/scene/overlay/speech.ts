/** The overlay's words, in the reader's language. */
import type {
  Awaited,
  NotReadyReason,
  PackageView,
  RaftView,
  SettingView,
} from '../../worker/protocol.ts';

export interface OverlaySpeech {
  /** `swap is on`. */
  readonly setting: (setting: Pick<SettingView, 'name' | 'isOn'>) => string;
  readonly packageStates: Readonly<Record<PackageView['state'], string>>;
  readonly held: string;
  readonly notReady: Readonly<Record<NotReadyReason['cause'], string>>;
  /** What the five steps of `join` are called; phases have kubeadm's own names. */
  readonly joinSteps: Readonly<Record<string, string>>;
  /** What a step is for, in a sentence. */
  readonly step: (command: string, name: string) => string;
  readonly waitingFor: (awaited: Awaited) => string;
  readonly made: (files: number, objects: number) => string;
  readonly interrupted: string;
  readonly roles: Readonly<Record<RaftView['role'] | 'down', string>>;
  readonly term: (term: number) => string;
  readonly behind: (entries: number) => string;
  /** The fullest way to say it first. */
  readonly quorum: (up: number, voters: number, needed: number) => readonly string[];
  readonly dotLegend: string;
  readonly noLeader: string;
  /** How to read the logs; the fullest way first. */
  readonly logLegend: readonly string[];
}
