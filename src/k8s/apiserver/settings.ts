/** The settings in kube-apiserver's configuration files, and the lists that its flags take. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const program = 'kube-apiserver';

export const encryptionProviders: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'the providers of an EncryptionConfiguration',
  simulated: 'map aescbc aesgcm secretbox identity',
  notSimulated: () => 'map kms',
};
