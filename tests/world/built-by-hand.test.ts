/**
 * A cluster that is built on bare machines with an article's commands equals the prebuilt cluster.
 */
import { expect, test } from 'vitest';
import type { Files } from '../../src/host/index.ts';
import { Player } from '../../src/session/player.ts';

const epoch = 1_767_600_000_000;
const token = 'abcdef.0123456789abcdef';

/** The commands of the transcript article-of-2019, with the failing ones replaced by today's. */
const preparation = `set -e
sudo apt-get update
sudo apt-get install -y apt-transport-https ca-certificates curl gnupg-agent software-properties-common
curl -fsSL https://download.docker.com/linux/ubuntu/gpg | sudo apt-key add -
sudo add-apt-repository "deb [arch=amd64] https://download.docker.com/linux/ubuntu $(lsb_release -cs) stable"
sudo apt-get -y install docker-ce docker-ce-cli containerd.io
containerd config default | sudo tee /etc/containerd/config.toml
sudo systemctl restart containerd
curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.33/deb/Release.key | sudo apt-key add -
echo 'deb https://pkgs.k8s.io/core:/stable:/v1.33/deb/ /' > /etc/apt/sources.list.d/kubernetes.list
sudo apt-get update
sudo apt-get install -y kubelet kubeadm kubectl
sudo swapoff -a
`;

/** Masks the values that differ between any two clusters: keys, times and random names. */
const maskRandomValues = (text: string): string =>
  text
    .replaceAll(/-----BEGIN ([A-Z ]+)-----[^-]+-----END/g, '-----BEGIN $1-----…-----END')
    .replaceAll(/\bLS0tLS1CRUdJTi[\w+/=]+/g, 'KEY')
    .replaceAll(/"(resourceVersion|expiration|jws-kubeconfig-\w+)": ?"[^"]*"/g, '"$1":""')
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(
      /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|containerd:\/\/[\da-f]{64}|([\da-f]{2}:){5}[\da-f]{2}/g,
      'ID',
    )
    .replaceAll(/\b(coredns-\w{9,10}|kube-(proxy|flannel-ds|dns|api-access))-\w{5}\b/g, '$1-…');

/** Masks node names and addresses: CoreDNS runs on whichever nodes were Ready first. */
const maskPlacement = (text: string): string =>
  text.replaceAll(/\b(control-plane|worker-\d|(10\.244|192\.168)\.[\d.]+)\b/g, 'SOMEWHERE');

/**
 * Returns the files under a folder with their modes. Files with dated names are read through their
 * links.
 */
function filesIn(files: Files, folder: string): string[] {
  return (files.list(folder) ?? []).flatMap((name) => {
    const path = `${folder}/${name}`;
    if (/^(pods$|\.keep$|\.\.\d|kubelet-client-\d)/.test(name)) return [];
    const entry = files.stat(path);
    if (entry?.type !== 'file') return filesIn(files, path);
    return maskRandomValues(
      `${path} ${entry.mode.toString(8)} ${name === 'token' ? '' : entry.text}`,
    );
  });
}

/** Returns the kubelet's files for each Pod, after the name of its machine. */
const podFoldersOf = ({ world }: Player): string[] =>
  [...world.machines]
    .flatMap(([name, { files }]) =>
      (files.list('/var/lib/kubelet/pods') ?? []).map((uid) =>
        [name, ...filesIn(files, `/var/lib/kubelet/pods/${uid}`)].join('\n'),
      ),
    )
    .map((text) => (text.includes('Corefile') ? maskPlacement(text) : text))
    .sort();

const listed = (player: Player, what: string, path: string): string[] =>
  player.command('console', `kubectl get ${what} -o 'jsonpath={${path}}'`).split(' ');

/** Returns all objects of all kinds, except Events and CSRs, which expire within an hour. */
function objectsOf(player: Player): Record<string, unknown[]> {
  const kinds =
    "kubectl api-resources --verbs=list -o name | grep -vE '^(events|certificatesigningrequests)'";
  const text = player.command(
    'console',
    `kubectl get $(echo $(${kinds}) | tr ' ' ,) -A -o json 2> /dev/null`,
  );
  const objects: Record<string, unknown[]> = {};
  for (const found of JSON.parse(maskRandomValues(text)).items) {
    const isDns = found.metadata.labels?.['k8s-app'] === 'kube-dns';
    const item = isDns ? JSON.parse(maskPlacement(JSON.stringify(found))) : found;
    // The prebuilt cluster has more images on every machine, so that it starts without pulling.
    if (item.kind === 'Node') delete item.status.images;
    const { namespace = '', name } = item.metadata;
    const key = `${item.kind} ${namespace}/${name} ${item.spec?.nodeName ?? ''}`;
    (objects[key] ??= []).push(item);
  }
  return objects;
}

const disksOf = ({ world }: Player) =>
  Object.fromEntries(
    [...world.machines].map(([name, { files }]) => [
      name,
      [...filesIn(files, '/etc/kubernetes'), ...filesIn(files, '/var/lib/kubelet')].sort(),
    ]),
  );

test(
  'packages, kubeadm init, two joins and flannel produce the prebuilt three-node cluster',
  { timeout: 120_000 },
  () => {
    const built = new Player({ world: 'bare', seed: 1, epoch });
    built.write('prepare.sh', preparation);
    for (const command of [
      'for node in control-plane worker-1 worker-2; do ssh $node sh < prepare.sh; done',
      `ssh control-plane sudo kubeadm init --pod-network-cidr=10.244.0.0/16 --token ${token} | tail -n 2 > join.sh`,
      'mkdir .kube; scp control-plane:/etc/kubernetes/admin.conf .kube/config',

      'ssh worker-1 sh < join.sh; ssh worker-2 sh < join.sh',
      'kubectl apply -f https://raw.githubusercontent.com/coreos/flannel/master/Documentation/kube-flannel.yml',
    ]) {
      built.command('console', command);
    }
    built.advance(60_000);
    const prebuilt = new Player({ world: 'three-nodes', seed: 1, epoch });
    expect(disksOf(built)).toEqual(disksOf(prebuilt));
    expect(podFoldersOf(built)).toEqual(podFoldersOf(prebuilt));
    const objects = objectsOf(built);
    expect(Object.keys(objects).length).toBeGreaterThan(250);
    expect(objects).toEqual(objectsOf(prebuilt));
    const beyond = (one: Player, other: Player, what: string, path: string) => {
      const known = listed(other, what, path);
      return [...new Set(listed(one, what, path))].filter((word) => !known.includes(word)).sort();
    };
    expect(listed(built, 'nodes', '..images[*].names[*]')).toContain('registry.k8s.io/pause:3.10');
    expect(beyond(built, prebuilt, 'nodes', '..images[*].names[*]')).toEqual([]);
    // Only the hand-built cluster has image pulls and join requests.
    expect(beyond(built, prebuilt, 'events -A', '.items[*].reason')).toEqual(['Pulling']);
    expect(beyond(prebuilt, built, 'events -A', '.items[*].reason')).toEqual([]);
    expect(listed(built, 'csr', '..username')).toEqual(Array(2).fill('system:bootstrap:abcdef'));
  },
);

test(
  'kubeadm init and four joins produce the same files as the prebuilt HA cluster',
  { timeout: 120_000 },
  () => {
    const built = new Player({ world: 'bare-ha', seed: 1, epoch });
    built.write('prepare.sh', preparation);
    for (const command of [
      'for node in control-plane-{1,2,3} worker-{1,2}; do ssh $node sh < prepare.sh; done',
      'ssh control-plane-1 kubeadm init --control-plane-endpoint 192.168.56.5:6443 --upload-certs --pod-network-cidr 10.244.0.0/16 > said',
      'for n in 1 2; do tail -n 2 said | ssh worker-$n sh; done',
      'for n in 2 3; do grep -B 2 -e --certificate-key said | ssh control-plane-$n sh; done',
    ]) {
      built.command('console', command);
    }

    // Members are listed by id, and ids depend on when they were added.
    const sorted = (player: Player): unknown =>
      JSON.parse(
        JSON.stringify(disksOf(player)).replaceAll(/(?<=--initial-cluster=)[^\\]+/g, (members) =>
          members.split(',').toSorted().join(),
        ),
      );
    expect(sorted(built)).toEqual(sorted(new Player({ world: 'ha', seed: 1, epoch })));
  },
);
