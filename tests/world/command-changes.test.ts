/** Tests, on one simulated cluster, which typed commands count as changes. */
import { expect, it } from 'vitest';
import { lastChange } from '../../src/lesson/exam/last-change.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';

const { player, world } = observedPlayer();
const { commands } = world.observer.actions;

function type(text: string, terminal = 'console'): void {
  player.plan({ at: player.world.now, input: { type: 'line', terminal, text } });
  player.advance(2_000);
}

const scopesOf = (line: string): string =>
  Object.keys(commands.all.findLast(({ text }) => text === line)!.changedAt).join();

it('a change does not belong to a watch in another terminal', () => {
  const run = 'sleep 3; k run web --image=nginx; k run db --image=redis';
  const watch = 'while true; do k get ns; sleep 20; done';
  type(run);
  type(watch, 'console-2');
  player.advance(40_000);
  expect([scopesOf(run), scopesOf(watch)]).toEqual(['system', '']);
});

it.each([
  ['k get pods; k logs web; k describe node; k auth can-i get pods; helm list; docker ps', ''],
  ['k create cm a --from-literal=a=1 --dry-run=server', ''],
  ['k create cm a --from-literal=a=one', 'system'],
  ['k create cm a', ''],
  ['k get cm a -o yaml | k replace -f -', ''],
  ['k get cm a -o yaml | sed s/one/two/ | k replace -f -', 'system'],
  ['EDITOR=cat k edit cm a', ''],
  ['k get cm a -o yaml > a.yaml', 'workspace'],
  ['k get cm a -o yaml | cat > a.yaml', ''],
  ['k diff -f a.yaml', ''],
  ['alias ls="kubectl delete cm a"', ''],
  ['ls', 'system'],
  ['k exec web -- sh -c "cat /proc/1/status; curl localhost; nginx -t"', ''],
  ['k exec web -- rm /missing', ''],
  ['k exec web -- touch /tmp/healthy', 'system'],
  ['k exec web -- nginx -s reload', 'system'],
  ['k cp a.yaml web:/a.yaml', 'system'],
  ['k exec db -- redis-cli get a', ''],
  ['k exec db -- redis-cli set a 1', 'system'],
  ['ssh worker-1 "crictl ps; iptables-save; ip r; sysctl -a; ps aux; journalctl -n1; df"', ''],
  ['ssh control-plane "kubeadm token list; kubeadm certs check-expiration; ping -c1 worker-1"', ''],
  ['ssh control-plane kubeadm token create', 'system'],
  ['ssh worker-1 "systemctl start kubelet; systemctl daemon-reload"', ''],
  ['ssh worker-1 sudo systemctl restart kubelet', 'system'],
  ['ssh worker-1 sysctl -w net.ipv4.ip_forward=1', ''],
  ['ssh worker-1 sysctl -w net.ipv4.ip_forward=0', 'system'],
  ['ssh worker-1 sed -i s/missing/x/ /etc/hosts', ''],
  ['ssh worker-1 "mv /etc/hosts /etc/h; mv /etc/h /etc/hosts"', 'system'],
  ['ssh worker-1 iptables -P INPUT ACCEPT', ''],
  ['ssh worker-1 iptables -A INPUT -p tcp --dport 81 -j DROP', 'system'],
  ['ssh worker-1 ip route add 10.9.0.0/16 via 192.168.56.10', 'system'],
  ['ssh worker-1 tc qdisc add dev eth0 root netem delay 1ms', 'system'],
  ['ssh worker-1 pkill -0 kube-proxy', ''],
  ['ssh worker-1 pkill kube-proxy', 'system'],
  ["ssh worker-2 'crictl stop $(crictl ps -q --name kube-proxy)'", 'system'],
  ['sleep 100 &', ''],
  ['kill %1', ''],
  ['ipmitool -H worker-2 power on', ''],
])('`%s` changes "%s"', (line, scopes) => {
  type(line);
  expect(scopesOf(line)).toBe(scopes);
});

it.each(['ssh worker-1', 'k exec -it web -- sh'])('each line in `%s` is a command', (login) => {
  const lines = [login, 'cat > /etc/note <<END\nhello\nEND', 'cat /etc/note', 'exit'];
  for (const line of lines) type(line);
  expect(lines.map(scopesOf)).toEqual(['', 'system', '', '']);
  expect(lastChange(commands, Infinity)?.text).toBe('cat > /etc/note <<END …');
});

it.each(['ssh worker-1 reboot', 'ipmitool -H worker-2 power off'])('`%s` is a change', (line) => {
  type(line);
  expect(scopesOf(line)).toBe('system');
});
