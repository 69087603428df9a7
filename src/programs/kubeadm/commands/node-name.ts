/** What this machine is called, and what its Node. */
import { isDnsSubdomain } from '../../../api/names.ts';
import { type Call, Refusal } from './call.ts';

export const hostNameOf = ({ process }: Call): string =>
  (process.files.read('/etc/hostname')?.trim() ?? process.machine.name).toLowerCase();

/** A Node is called as its machine, unless a flag or the file says otherwise. */
export function nodeNameOf(call: Call): string {
  const name = (
    call.text('node-name') ||
    call.settings.nodeRegistration?.name ||
    hostNameOf(call)
  ).toLowerCase();
  const [problem] = isDnsSubdomain(name);
  if (problem === undefined) return name;
  throw new Refusal(`nodeRegistration.name: Invalid value: "${name}": ${problem}`);
}
