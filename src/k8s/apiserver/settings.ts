/** The settings in kube-apiserver's configuration files, and the lists that its flags take. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const program = 'kube-apiserver';

export const encryptionProviders: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'the providers of an EncryptionConfiguration',
  simulated: 'map aescbc aesgcm secretbox identity',
  notSimulated: 'map kms',
};

export const admissionPlugins: SettingsDeclaration = {
  program,
  kind: 'plugin',
  source: '--enable-admission-plugins',
  simulated: `bool AlwaysAdmit AlwaysPullImages CertificateApproval CertificateSigning
bool CertificateSubjectRestriction DefaultIngressClass DefaultStorageClass
bool DefaultTolerationSeconds DenyServiceExternalIPs LimitRanger MutatingAdmissionWebhook
bool NamespaceAutoProvision NamespaceLifecycle NodeRestriction PersistentVolumeClaimResize
bool PodNodeSelector PodSecurity Priority ResourceQuota RuntimeClass ServiceAccount
bool StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy
bool PodResizeValidator PodTopologyLabels ValidatingAdmissionWebhook`,
  notSimulated: `bool AlwaysDeny ClusterTrustBundleAttest EventRateLimit ExtendedResourceToleration
bool ImagePolicyWebhook LimitPodHardAntiAffinityTopology MutatingAdmissionPolicy NamespaceExists
bool OwnerReferencesPermissionEnforcement PodTolerationRestriction`,
};

export const authorizationModes: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: '--authorization-mode, or an AuthorizationConfiguration',
  prefix: 'authorization-mode=',
  simulated: 'bool AlwaysAllow AlwaysDeny Node RBAC',
  notSimulated: 'bool ABAC Webhook',
};

/** The APIs that a release serves by default stay enabled, and all others disabled. */
export const runtimeConfig: SettingsDeclaration = {
  program,
  kind: 'flag',
  source: '--runtime-config',
  prefix: '--runtime-config=',
  simulated: 'bool api/ga=true api/beta=false api/alpha=false',
  notSimulated: 'bool *',
};

export const admissionConfiguration: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'the plugins of an AdmissionConfiguration',
  prefix: 'AdmissionConfiguration for ',
  simulated: 'map PodSecurity',
  notSimulated: `map EventRateLimit ImagePolicyWebhook MutatingAdmissionWebhook PodNodeSelector
map PodTolerationRestriction ResourceQuota ValidatingAdmissionWebhook`,
};

export const authenticationConfiguration: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'an AuthenticationConfiguration',
  simulated: `bool anonymous.enabled
list anonymous.conditions jwt=[]`,
  notSimulated: '',
};

export const auditPolicy: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'an audit Policy',
  simulated: `list omitStages rules
bool omitManagedFields=false`,
  notSimulated: '',
};
