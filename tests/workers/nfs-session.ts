/** A session in which two nodes append to one NFS file, while a cable is cut and the server loses power. */
import { currentRevision } from '../../src/lib/corrections.ts';
import type { SessionFile } from '../../src/worker/protocol.ts';

const script = `
ssh worker-2 'apt-get install -y nfs-kernel-server; mkdir /srv; echo "/srv *(rw,no_root_squash)" > /etc/exports; exportfs -a'
for node in control-plane worker-1; do
  ssh $node 'apt-get install -y nfs-common; mount worker-2:/srv /mnt'
  ssh $node 'nohup sh -c "for i in \\$(seq 300); do echo \\$HOSTNAME \\$i >> /mnt/log; sleep 0.1; done" >/dev/null 2>&1 &'
done
sleep 200
echo "lines: $(ssh worker-2 'wc -l < /srv/log; sort -u /srv/log | wc -l' | xargs)"
echo "versions: $({ ssh worker-2 'md5sum < /srv/log'; for node in control-plane worker-1; do ssh $node 'md5sum < /mnt/log'; done; } | uniq | wc -l)"
`;

/** The console's output if every line has arrived once, and all machines have the same file. */
export const nfsSessionOutput = /lines: 600 600\s+versions: 1/;

export const nfsSession: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  revision: currentRevision,
  world: 'three-nodes@1.37',
  seed: 3,
  epoch: Date.UTC(2026, 0, 1),
  inputs: [
    { at: 121_000, input: { type: 'file', path: 'nfs.sh', text: script } },
    { at: 122_000, input: { type: 'line', terminal: 'console', text: 'bash nfs.sh | tail -2' } },
    { at: 140_000, input: { type: 'fault', fault: { do: 'cut-cable', machine: 'worker-1' } } },
    { at: 145_000, input: { type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } } },
    { at: 160_000, input: { type: 'fault', fault: { do: 'power-on', machine: 'worker-2' } } },
    { at: 220_000, input: { type: 'fault', fault: { do: 'mend-cable', machine: 'worker-1' } } },
  ],
  until: 345_000,
};
