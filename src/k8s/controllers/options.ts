import type { Process } from '../../host/index.ts';
import {
  type Controller,
  type ControllerContext,
  type ServedResource,
  defaultTokenKey,
  publicKeyOfPrivateKey,
  yearMs,
} from '../client/index.ts';
import { nodeMonitorGracePeriodMs } from './node-lifecycle/grace-period.ts';

/** The options of kube-controller-manager, from its flags and from discovery. Times are in ms. */
export interface ControllerManagerOptions {
  readonly served: readonly ServedResource[];
  /** Each loop has a service account of its own. */
  readonly hasOwnAccounts: boolean;
  readonly clusterCidr: string | undefined;
  readonly allocateNodeCidrs: boolean;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeMonitorPeriodMs: number;
  readonly terminatedPodThreshold: number;
  /** The text of `--root-ca-file`, which every namespace gets. */
  readonly rootCa: string | undefined;
  /**
   * The text of `--cluster-signing-cert-file`, and the lifetime of the certificates that it signs.
   */
  readonly signingCa: string | undefined;
  readonly signingDurationMs: number;
  /** The public key of `--service-account-private-key-file`. */
  readonly tokenSigningKey: string;
}

/** Creates a reconciler. Returns undefined if the options disable it. */
export type MakeController = (options: ControllerManagerOptions) => Controller | undefined;

/** Starts a controller that has its own state or timers. */
export type StartController = (
  context: ControllerContext,
  options: ControllerManagerOptions,
) => void;

/** An entry in the list of reconcilers. `account` is a service account in kube-system, or ''. */
export interface ReconcilerEntry {
  readonly account: string;
  readonly make: MakeController;
  /** Whether it is disabled by default: `*` does not enable it. */
  readonly isOnRequest?: boolean;
}
export interface LoopEntry {
  readonly account: string;
  readonly loop: StartController;
  /** The factors by which its rate limits exceed the default. */
  readonly rateFactor?: { readonly qps: number; readonly burst: number };
}

export function optionsFrom(
  process: Process,
  flags: ReadonlyMap<string, string>,
  served: readonly ServedResource[],
): ControllerManagerOptions {
  const rootCaFile = flags.get('root-ca-file');
  return {
    served,
    hasOwnAccounts: flags.get('use-service-account-credentials') === 'true',
    clusterCidr: flags.get('cluster-cidr'),
    allocateNodeCidrs: flags.get('allocate-node-cidrs') === 'true',
    nodeMonitorGracePeriodMs: durationMs(
      flags.get('node-monitor-grace-period'),
      nodeMonitorGracePeriodMs,
    ),
    nodeMonitorPeriodMs: durationMs(flags.get('node-monitor-period'), 5_000),
    terminatedPodThreshold: Number(flags.get('terminated-pod-gc-threshold') ?? 12_500),
    signingCa: process.files.read(flags.get('cluster-signing-cert-file') ?? ''),
    tokenSigningKey:
      publicKeyOfPrivateKey(
        process.files.read(flags.get('service-account-private-key-file') ?? '') ?? '',
      ) ?? defaultTokenKey,
    signingDurationMs: durationMs(flags.get('cluster-signing-duration'), yearMs),
    rootCa: rootCaFile === undefined ? undefined : process.files.read(rootCaFile),
  };
}

/** `50s`, `1m30s`. */
function durationMs(text: string | undefined, fallback: number): number {
  if (text === undefined) return fallback;
  const units: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1 };
  let total = 0;
  for (const [, amount, unit = 's'] of text.matchAll(/([\d.]+)(ms|h|m|s)/g)) {
    total += Number(amount) * (units[unit] ?? 0);
  }
  return total;
}
