/** minikube's machines: what their disks have besides the packages of a node. */
import type { FileTable, MachineDescription } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/index.ts';
import { hostRecord, machineKey, nodeIp, podCidr } from './constants.ts';

/** @param disk the disk of a machine that is prepared for kubeadm. */
export const minikubeDisk = (
  disk: FileTable,
  { name, ip, isSpare }: Omit<MachineDescription, 'disk'>,
): FileTable => ({
  ...disk,
  '/etc/hosts': `${disk['/etc/hosts']}${isSpare ? `${ip} ${name}\n` : ''}${hostRecord}\n${nodeIp} control-plane.minikube.internal\n`,
  '/etc/passwd': `${disk['/etc/passwd']}docker:x:1001:1001::/home/docker:/bin/bash\n`,
  '/etc/group': `${disk['/etc/group']?.replace(':learner', ':learner,docker')}docker:x:1001:\n`,
  '/home/docker/.ssh/authorized_keys': machineKey,
  '/root/.ssh/authorized_keys': `${disk['/root/.ssh/authorized_keys']}${machineKey}`,
  '/usr/sbin/minikube-automount': `#!/bin/sh
# /tmp is emptied at every boot, so the volumes are kept in /var.
mkdir -p /var/hostpath-provisioner
ln -sfn /var/hostpath-provisioner /tmp/hostpath-provisioner
# Pods reach other networks with the node's address.
iptables -t nat -A POSTROUTING -s ${podCidr} ! -d ${podCidr} -j MASQUERADE
`,
  [`${packagedUnits}/minikube-automount.service`]: `[Unit]
Description=minikube automount

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/minikube-automount

[Install]
WantedBy=multi-user.target
`,
});
