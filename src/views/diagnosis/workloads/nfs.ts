/** Explains the kubelet's Event about an NFS volume that it cannot mount. */
import type { Pod } from '../../../api/types.gen.ts';
import { onMachine } from '../cluster/machines.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { describeCommand } from '../examination.ts';

/** The causes, by what `mount` prints. */
const outputs = [
  ['nfsClientMissing', /helper program/],
  ['nfsAccessDenied', /access denied/],
  ['nfsDirectoryMissing', /No such file/],
  ['nfsServerRefuses', /Connection refused/],
  ['nfsServerUnreachable', /timed out|No route|Failed to resolve/],
  ['nfsOptionInvalid', /incorrect mount option|NFS version/],
] as const;

export function checkNfsMount(pod: Pod, message: string): RuleFinding[] {
  const mount =
    /^Mounting arguments: -t nfs (?:-o (\S+) )?([^:]+):(.*) \/var\/lib\/kubelet\/.*\nOutput: (.*)/m;
  const [, options = '', server = '', path = '', output = ''] = mount.exec(message) ?? [];
  const [is] = outputs.find(([, pattern]) => pattern.test(output)) ?? [];
  if (is === undefined) return [];
  const node = pod.spec.nodeName ?? '';
  const command =
    is === 'nfsAccessDenied' ? onMachine(node, `showmount -e ${server}`) : describeCommand(pod);
  return [{ cause: { is, node, server, path, options }, command }];
}
