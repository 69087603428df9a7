/** The files on the load balancer's machine: HAProxy, configured for the control planes. */
import { type FileTable, executable } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/unit-file.ts';

export const loadBalancerFiles = (
  controlPlanes: readonly { readonly name: string; readonly ip: string }[],
): FileTable => ({
  '/usr/sbin/haproxy': executable('haproxy'),
  [`${packagedUnits}/haproxy.service`]: `[Unit]
Description=HAProxy Load Balancer
Documentation=man:haproxy(1)
After=network-online.target

[Service]
ExecStart=/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg -p /run/haproxy.pid
ExecReload=/bin/kill -HUP $MAINPID
Restart=always

[Install]
WantedBy=multi-user.target
`,
  '/etc/haproxy/haproxy.cfg': `defaults
    mode tcp
    retries 3
    option redispatch
    timeout connect 1s
    timeout check 3s
    timeout client 4h
    timeout server 4h

frontend kubernetes
    bind *:6443
    default_backend kube-apiservers

backend kube-apiservers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 5s fastinter 1s downinter 2s fall 2 rise 2 on-marked-down shutdown-sessions
${controlPlanes.map(({ name, ip }) => `    server ${name} ${ip}:6443\n`).join('')}`,
});
