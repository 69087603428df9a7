/** The settings of a `--config` file that `init` and `join` share. */
import type { Argument } from '../configuration.ts';
import type { Taint } from '../phases/mark-control-plane.ts';

/** kubeadm's default timeouts. */
export const defaultTimeouts = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
};

export interface NodeSettings {
  readonly dryRun?: boolean;
  readonly nodeRegistration?: {
    readonly name?: string;
    readonly criSocket?: string;
    readonly taints?: readonly Taint[];
    readonly kubeletExtraArgs?: readonly Argument[];
    readonly ignorePreflightErrors?: readonly string[];
    readonly imagePullPolicy?: string;
  };
  readonly patches?: { readonly directory?: string };
  readonly skipPhases?: readonly string[];
  readonly timeouts?: Partial<typeof defaultTimeouts>;
}
