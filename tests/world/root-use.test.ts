/** The report of what a root login did that an ordinary user needs sudo for. */
import { expect, it } from 'vitest';
import { ordinaryUserSetup } from '../../src/lesson/exam/ordinary-user.ts';
import { Player } from '../../src/session/player.ts';
import { watchRecordOf } from '../../src/trace/watch-records.ts';
import { completeOn } from '../../src/views/queries/complete.ts';

const options = { world: 'three-nodes', seed: 1, epoch: 1_767_600_000_000 };

const allowed = [
  'kubectl get nodes > /tmp/a; helm list; helm create chart; kubeadm token list',
  'mkdir -p /etc ~/a; echo a > ~/a/b; chmod 600 ~/a/b; cat ~/a/b <(echo) > /dev/null',
  'echo a | tee >(cat) /dev/stderr; rm -f /etc/missing',
  'ls -l /var/lib /etc/kubernetes/pki; find /etc -name "*.key"; cat /var/lib/kubelet/config.yaml',
  'systemctl status kubelet | cat; ip a; ip route; ss -ltnp; mount; sysctl net.ipv4.ip_forward; modprobe overlay',
  'apt-mark showhold; apt-cache policy kubeadm; dpkg -l kubelet; crictl --version; ps aux',
  'sleep 9 & kill $!',
  'sudo crictl ps; echo a | sudo tee /etc/a; sudo sh -c "echo b > /etc/a"; sudo su - -c "rm /etc/a"',
  'sudo mkdir /backup; sudo chown $USER /backup; echo a > /backup/a; rm /backup/a',
];
const refused = [
  'cat /etc/kubernetes/admin.conf',
  'cp /etc/kubernetes/manifests/etcd.yaml /tmp',
  'sudo echo a > /etc/b',
  'sed -i s/a/a/ /var/lib/kubelet/config.yaml',
  'mkdir /srv/data -p',
  'ls /var/lib/etcd',
  'cd /var/log/pods; cd',
  'crictl ps',
  'iptables -S',
  'apt-mark hold kubelet',
  'journalctl -u kubelet | tail -1',
  'systemctl restart kubelet',
  'pkill kube-proxy',
];

/** Runs all lines as root. Returns those that were reported, and the history's hash. */
function playAsRoot(hasRootUse: boolean): { reported: string[]; hash: string } {
  let count = 0;
  const player = new Player({
    ...options,
    sink: (entry) => void (count += Number(watchRecordOf(entry)?.type === 'watched-root-use')),
  });
  player.world.watch({
    paths: [],
    hasContainers: false,
    hasHttp: false,
    hasSsh: false,
    hasRootUse,
  });
  const reported = [...allowed, ...refused].filter((line) => {
    count = 0;
    player.command('console', `ssh control-plane '${line}'`);
    return count > 0;
  });
  return { reported, hash: player.world.hash };
}

it('reports the lines that need sudo, and does not change the history', () => {
  const { reported, hash } = playAsRoot(true);
  expect(reported).toEqual(refused);
  expect(hash).toMatch(/\w/);
  expect(playAsRoot(false)).toEqual({ reported: [], hash });
}, 60_000);

it('refuses an ordinary user the same lines', () => {
  const player = new Player(options);
  player.command('console', ordinaryUserSetup(['control-plane']).join('; '));
  const isRefused = (line: string) =>
    /(?<!sudoers\.d’: )permission denied|not permitted|authentication required|not seeing/i.test(
      player.command('console', `ssh control-plane '${line}'`),
    );
  expect([...allowed, ...refused].filter(isRefused)).toEqual(refused);
}, 60_000);

it("completes paths with the rights and the home directory of the prompt's user", () => {
  const player = new Player(options);
  player.command('console', ordinaryUserSetup(['worker-1']).join('; '));
  player.command('console', 'ssh worker-1 "touch own; sudo touch /root/roots"');
  player.command('console', 'ssh worker-1  # stays');
  const machine = player.world.machines.get('worker-1');
  const complete = (line: string) =>
    machine && completeOn(machine, [], line, line.length).candidates;
  expect(complete('cat ~/')).toEqual(['~/own']);
  expect(complete('cat /root/')).toEqual([]);
  player.answer('console', 'sudo -s');
  expect(complete('cat ~/')).toEqual(['~/roots']);
}, 60_000);
