import { parseCidr } from '../../host/net/address.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { Process } from '../../host/index.ts';
import {
  type Controller,
  type ControllerContext,
  type KindName,
  type RateLimit,
  rateLimitOf,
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
  /** The limit of each controller's requests. */
  readonly rateLimit: RateLimit;
  readonly clusterCidr: string | undefined;
  readonly allocateNodeCidrs: boolean;
  /** The prefix length of each node's Pod CIDR. */
  readonly nodeMaskSize: number;
  readonly autoscalerPeriodMs: number;
  readonly downscaleStabilizationMs: number;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeMonitorPeriodMs: number;
  readonly terminatedPodThreshold: number;
  /** Whether a volume is detached from an unhealthy node that does not unmount it. */
  readonly forcesDetach: boolean;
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
  /** Delays its start until an object needs it, so that it costs other clusters nothing. */
  readonly startsWith?: { readonly kind: KindName; readonly test: (object: never) => boolean };
}
export interface LoopEntry {
  readonly account: string;
  readonly loop: StartController;
  /** The factors by which its rate limits exceed the default. */
  readonly rateFactor?: { readonly qps: number; readonly burst: number };
}

const ipv4RangeOf = (flags: ReadonlyMap<string, string>): string | undefined =>
  flags
    .get('cluster-cidr')
    ?.split(',')
    .find((range) => range.includes('.'));

const nodeMaskSizeOf = (flags: ReadonlyMap<string, string>): number =>
  Number(flags.get('node-cidr-mask-size-ipv4') ?? flags.get('node-cidr-mask-size')) || 24;

/** Returns the error with which the node IPAM controller refuses its ranges, if any. */
export function clusterCidrProblem(flags: ReadonlyMap<string, string>): string | undefined {
  if (flags.get('allocate-node-cidrs') !== 'true') return undefined;
  const ranges = (flags.get('cluster-cidr') ?? '').split(',');
  const at = ranges.findIndex(
    (range) => !range.includes('/') || !(range.includes(':') || parseCidr(range)),
  );
  if (at >= 0) return `invalid CIDR[${at}]: <nil> (invalid CIDR address: ${ranges[at]})`;
  return (parseCidr(ipv4RangeOf(flags) ?? '')?.prefix ?? 0) > nodeMaskSizeOf(flags)
    ? 'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family'
    : undefined;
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
    rateLimit: rateLimitOf(flags, { qps: 20, burst: 30 }),
    clusterCidr: ipv4RangeOf(flags),
    nodeMaskSize: nodeMaskSizeOf(flags),
    autoscalerPeriodMs: durationMs(flags.get('horizontal-pod-autoscaler-sync-period'), 0) || 15_000,
    downscaleStabilizationMs: durationMs(
      flags.get('horizontal-pod-autoscaler-downscale-stabilization'),
      300_000,
    ),
    allocateNodeCidrs: flags.get('allocate-node-cidrs') === 'true',
    nodeMonitorGracePeriodMs: durationMs(
      flags.get('node-monitor-grace-period'),
      nodeMonitorGracePeriodMs,
    ),
    nodeMonitorPeriodMs: durationMs(flags.get('node-monitor-period'), 5_000),
    terminatedPodThreshold: Number(flags.get('terminated-pod-gc-threshold') ?? 12_500),
    forcesDetach: flags.get('disable-force-detach-on-timeout') !== 'true',
    signingCa: process.files.read(flags.get('cluster-signing-cert-file') ?? ''),
    tokenSigningKey:
      publicKeyOfPrivateKey(
        process.files.read(flags.get('service-account-private-key-file') ?? '') ?? '',
      ) ?? defaultTokenKey,
    signingDurationMs: durationMs(flags.get('cluster-signing-duration'), yearMs),
    rootCa: rootCaFile === undefined ? undefined : process.files.read(rootCaFile),
  };
}

const durationMs = (text: string | undefined, fallback: number): number =>
  parseGoDuration(text ?? '') ?? fallback;
