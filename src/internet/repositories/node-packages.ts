/** The files that a node's packages install: programs and their systemd units. */
import { executable, type FileTable } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/index.ts';
import { zoneText } from '../../shell/commands/machine/firewalld.ts';

/** The files of the runc package. Docker's containerd.io includes them. */
export const runcPackage = (directory = '/usr/bin'): FileTable => ({
  [`${directory}/runc`]: executable('runc'),
});

/** The files of containerd, without runc and without Docker's config.toml. */
export const containerdPackage = (release?: string): FileTable => ({
  '/usr/bin/containerd': executable('containerd', release),
  '/usr/bin/containerd-shim-runc-v2': executable('containerd-shim-runc-v2'),
  '/usr/bin/ctr': executable('ctr', release),
  [`${packagedUnits}/containerd.service`]: `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io
After=network.target dbus.service

[Service]
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/bin/containerd

Type=notify
Delegate=yes
KillMode=process
Restart=always
RestartSec=5
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
`,
});

/** The file for extra kubelet flags. */
const debianSettings = '/etc/default/kubelet';

/** The files of the kubelet package. Its unit has no cluster configuration. */
export const kubeletPackage = (release?: string, settings = debianSettings): FileTable => ({
  '/usr/bin/kubelet': executable('kubelet', release),
  [settings]: 'KUBELET_EXTRA_ARGS=\n',
  [`${packagedUnits}/kubelet.service`]: `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`,
});

/**
 * The files of the kubeadm package. Its drop-in points the kubelet to what `init` and `join` write.
 */
export const kubeadmPackage = (release?: string, settings = debianSettings): FileTable => ({
  '/usr/bin/kubeadm': executable('kubeadm', release),
  [`${packagedUnits}/kubelet.service.d/10-kubeadm.conf`]: `# Starts the kubelet with the files that kubeadm writes.
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# "kubeadm init" and "kubeadm join" write KUBELET_KUBEADM_ARGS into this file.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# Your own flags go into KUBELET_EXTRA_ARGS in this file.
# They come last, so they override the others.
EnvironmentFile=-${settings}
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
});

/** The files of openssh-server. */
export const sshPackage: FileTable = {
  '/usr/sbin/sshd': executable('sshd'),
  '/etc/default/ssh': '# Default settings for openssh-server.\nSSHD_OPTS=\n',
  [`${packagedUnits}/ssh.service`]: `[Unit]
Description=OpenBSD Secure Shell server
Documentation=man:sshd(8) man:sshd_config(5)
After=network.target auditd.service
ConditionPathExists=!/etc/ssh/sshd_not_to_be_run

[Service]
EnvironmentFile=-/etc/default/ssh
ExecStart=/usr/sbin/sshd -D $SSHD_OPTS
KillMode=process
Restart=on-failure
RestartPreventExitStatus=255
Type=notify

[Install]
WantedBy=multi-user.target
`,
};

/** The files of the firewalld package. */
export const firewalldPackage = (): FileTable => ({
  '/usr/bin/firewall-cmd': executable('firewall-cmd'),
  '/usr/sbin/firewalld': executable('firewalld'),
  '/etc/firewalld/firewalld.conf': 'DefaultZone=public\nFirewallBackend=nftables\n',
  '/etc/firewalld/zones/public.xml': zoneText('default', {
    service: ['cockpit', 'dhcpv6-client', 'ssh'],
  }),
  ...Object.fromEntries(
    Object.entries({
      dmz: 'ssh',
      external: 'ssh',
      home: 'dhcpv6-client mdns samba-client ssh',
      internal: 'dhcpv6-client mdns samba-client ssh',
      public: 'dhcpv6-client ssh',
      work: 'dhcpv6-client ssh',
    }).map(([zone, open]) => [
      `/usr/lib/firewalld/zones/${zone}.xml`,
      zoneText('default', { service: open.split(' ') }),
    ]),
  ),
  '/usr/lib/firewalld/zones/trusted.xml': zoneText('ACCEPT', {}),
  '/usr/lib/firewalld/zones/block.xml': zoneText('%%REJECT%%', {}),
  '/usr/lib/firewalld/zones/drop.xml': zoneText('DROP', {}),
  [`${packagedUnits}/firewalld.service`]: `[Unit]
Description=firewalld - dynamic firewall daemon
Documentation=man:firewalld(1)

[Service]
ExecStart=/usr/sbin/firewalld --nofork --nopid

[Install]
WantedBy=multi-user.target
`,
});

/** Guides test for this function. The shell itself does the completing. */
export const bashCompletionFiles: FileTable = {
  '/usr/share/bash-completion/bash_completion': `_init_completion() {
  words=("\${COMP_WORDS[@]}") cword=$COMP_CWORD
  cur=\${words[cword]} prev=\${words[cword - 1]}
}
`,
  '/usr/share/bash-completion/completions/.keep': '',
  '/etc/bash_completion': '. /usr/share/bash-completion/bash_completion\n',
};
