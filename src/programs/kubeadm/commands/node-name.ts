/** The host name of this machine, and the name of its Node. */
import { isDnsSubdomain } from '../../../api/names.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

export const hostNameOf = ({ process }: KubeadmCall): string =>
  (process.files.read('/etc/hostname')?.trim() ?? process.machine.name).toLowerCase();

/** Returns the Node's name: from the flag, the file, or else the host name. */
export function nodeNameOf(call: KubeadmCall): string {
  const name = (
    call.stringFlag('node-name') ||
    call.settings.nodeRegistration?.name ||
    hostNameOf(call)
  ).toLowerCase();
  const [problem] = isDnsSubdomain(name);
  if (problem === undefined) return name;
  throw new KubeadmError(`nodeRegistration.name: Invalid value: "${name}": ${problem}`);
}
