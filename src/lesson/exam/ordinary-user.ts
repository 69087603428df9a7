/** The setup that makes `ssh NODE` log in as an ordinary user, who needs `sudo`. */
import { privateDirectories, strictMarker } from '../../host/permissions/strict-permissions.ts';

export const ordinaryUser = 'candidate';

const home = `/home/${ordinaryUser}`;
const publicKey = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKubariumKubariumKubariumKubariumKubarium0c ${ordinaryUser}`;

/** Creates the user, with copies of root's settings for bash, kubectl and helm. */
const machineScript = [
  'set -e',
  `useradd -m -s /bin/bash ${ordinaryUser}`,
  `mkdir -p ${home}/.ssh /etc/sudoers.d /etc/security`,
  `for f in .bashrc .profile .kube .config .cache; do if [ -e $f ]; then cp -r $f ${home}; fi; done`,
  `echo ${publicKey} | tee ${home}/.ssh/authorized_keys > ${home}/.ssh/id_ed25519.pub`,
  `chown -R ${ordinaryUser}:${ordinaryUser} ${home}`,
  `echo "${ordinaryUser} ALL=(ALL) NOPASSWD: ALL" > /etc/sudoers.d/${ordinaryUser}`,
  ...Array.from(
    privateDirectories,
    ([path, mode]) => `if [ -d ${path} ]; then chmod ${mode.toString(8)} ${path}; fi`,
  ),
  `touch ${strictMarker}`,
].join('; ');

/**
 * Returns the commands for the laptop. They replace its key, so `ssh root@NODE` is refused afterwards.
 * A copy of `~/.ssh` from before still logs in as root.
 * @param machines the names of all other machines. They must be reachable.
 */
export const ordinaryUserSetup = (machines: readonly string[]): string[] => [
  `for machine in ${machines.join(' ')}; do ssh -n root@$machine '${machineScript}'; done`,
  `echo ${publicKey} > ~/.ssh/id_ed25519.pub`,
  `printf 'Host *\\n  User ${ordinaryUser}\\n' > ~/.ssh/config`,
];
