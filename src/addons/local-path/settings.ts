/** The settings of local-path-provisioner v0.0.31. Upstream: main.go, provisioner.go. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const program = 'local-path-provisioner';

export const localPathFlags: SettingsDeclaration = {
  program,
  kind: 'flag',
  simulated: 'bool debug=true d=true\ntext config provisioner-name=rancher.io/local-path',
  notSimulated: `int deletion-retry-count provisioning-retry-count worker-threads
text configmap-name helper-image helper-pod-file kubeconfig namespace service-account-name`,
};

export const localPathConfig: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'config.json',
  simulated: 'list nodePathMap',
  notSimulated: `int cmdTimeoutSeconds
map storageClassConfigs
text setupCommand sharedFileSystemPath teardownCommand`,
};

export const localPathParameters: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'StorageClass parameters',
  simulated: 'text nodePath',
  notSimulated: 'text pathPattern',
};

/** `volumeType` is an annotation of a claim, and `defaultVolumeType` one of a StorageClass. */
export const localPathAnnotations: SettingsDeclaration = {
  program,
  kind: 'annotation',
  simulated: 'text volumeType=hostPath defaultVolumeType=hostPath',
  notSimulated: '',
};
