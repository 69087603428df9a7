/** Declares which of kubeadm's flags and configuration fields are simulated. */
import { reportNotSimulated } from '../../../host/notes/not-simulated.ts';
import {
  type GivenSetting,
  listConfigFields,
  type SettingsDeclaration,
  settingsOfFields,
} from '../../../lib/settings.ts';
import { type VersionedSettings, settingsAt } from '../../../lib/kubernetes/release-settings.ts';
import { baseRelease } from '../../../lib/kubernetes/releases.ts';
import type { KubeadmCall } from './call.ts';
import { allFlags, globalFlagsOf } from './flags.ts';

/** All flags work, except for the global ones. */
export const kubeadmFlags: VersionedSettings = {
  program: 'kubeadm',
  kind: 'flag',
  get simulated() {
    const others = [...globalFlagsOf(baseRelease), 'vmodule', 'allow-deprecated-api'];
    const names = Object.keys(allFlags()).filter((name) => !others.includes(name));
    return `text ${names.join(' ')}\nbool add-dir-header=false skip-headers=false\nint v=0`;
  },
  notSimulated: 'text rootfs',
  changes: [
    {
      since: 'kubeadmLogFlags',
      notSimulated: 'text vmodule',
      removed: 'add-dir-header skip-headers',
    },
    { since: 'validateWarnsOfDeprecatedApi', simulated: 'bool allow-deprecated-api' },
  ],
};

/** Only the default of each gate is simulated. */
export const kubeadmFeatureGates: VersionedSettings = {
  program: 'kubeadm',
  kind: 'feature gate',
  simulated: `
    bool ControlPlaneKubeletLocalMode=true NodeLocalCRISocket=false PublicKeysECDSA=false
    bool RootlessControlPlane=false WaitForAllControlPlaneComponents=true`,
  notSimulated: '',
  changes: [
    { since: 'kubeletInstanceConfig', simulated: 'bool NodeLocalCRISocket=true' },
    { since: 'kubeadmDropsWaitGate', removed: 'WaitForAllControlPlaneComponents' },
    { since: 'kubeadmDropsLocalModeGate', removed: 'ControlPlaneKubeletLocalMode' },
    { since: 'kubeadmDropsV1beta3', removed: 'NodeLocalCRISocket PublicKeysECDSA' },
  ],
};

/** The fields of all five kinds of documents. `configuration-shapes.ts` checks their types. */
export const kubeadmConfiguration: SettingsDeclaration = {
  program: 'kubeadm',
  kind: 'setting',
  source: '--config',
  simulated: `
    map apiServer controllerManager controlPlane diff discovery dns etcd.local featureGates
    map localAPIEndpoint networking patches plan proxy scheduler
    list bootstrapTokens ignorePreflightErrors skipPhases
    bool cleanupTmpDir dryRun force
    text caCertPath=/etc/kubernetes/pki/ca.crt certificateKey certificatesDir clusterName
    text controlPlaneEndpoint criSocket encryptionAlgorithm=RSA-2048 imageRepository kubernetesVersion
    duration caCertificateValidityPeriod certificateValidityPeriod
    duration timeouts.etcdAPICall=2m0s|2m timeouts.*
    bool nodeRegistration.imagePullSerial=true apply.imagePullSerial=true node.imagePullSerial=true
    text nodeRegistration.* apply.* node.*`,
  notSimulated: 'list unmountFlags',
};

/** Prints a note for each flag on the command line that is not simulated. */
export function reportFlags({ process, release, words: { flags } }: KubeadmCall): void {
  const given = [...flags.changed].map((name): GivenSetting => [name, String(flags[name])]);
  reportNotSimulated(process, settingsAt(kubeadmFlags, release), given);
}

/** Prints a note for each feature gate that is not at its default. */
export function reportFeatureGates({ process, release }: KubeadmCall, gates: object = {}): void {
  const given = Object.entries(gates).map(([name, isOn]): GivenSetting => [name, String(isOn)]);
  reportNotSimulated(process, settingsAt(kubeadmFeatureGates, release), given);
}

/** Prints a note for each field of these documents that is not simulated. */
export function reportFields(
  { process }: KubeadmCall,
  documents: readonly (object | undefined)[],
): void {
  const fields = documents.flatMap((one) => listConfigFields(kubeadmConfiguration, { ...one }));
  const given = settingsOfFields(fields).filter(([, value]) => value !== '' && value !== '[]');
  reportNotSimulated(process, kubeadmConfiguration, given);
}
