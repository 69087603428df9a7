/** Notes for network commands in `fleet-N`, whose hollow nodes and their Pods cannot be reached. */
import {
  explainHollowNode,
  type Fleet,
  hollowHost,
  hollowNodeAt,
  isHollowNode,
} from '../fleet/fleet.ts';
import type { Process } from '../processes/process.ts';
import type { Endpoint } from './socket.ts';
import { isInCidr } from './address.ts';

function explainHost(fleet: Fleet, host: string): string | undefined {
  if (isHollowNode(fleet, host))
    return explainHollowNode(fleet, host, 'it has no machine to log in to or to connect to');
  const node = hollowNodeAt(fleet, host);
  if (node !== undefined)
    return explainHollowNode(fleet, node, `its Pods, such as ${host}, receive no traffic`);
  if (host !== fleet.hostIp) return undefined;
  return (
    `${host} is the machine ${hollowHost}. All hollow nodes report its address, but it runs no Pods ` +
    `and has no node ports. The real workers are ${fleet.realWorkers.join(' and ')}.`
  );
}

/** Prints a note if a name or an address belongs to a hollow node or to one of its Pods. */
export function noteHollowHost(process: Process, fleet: Fleet, host: string): void {
  const note = explainHost(fleet, host);
  if (note !== undefined) process.printError(`kubarium: ${note}\n`);
}

/** Returns the note for a ClusterIP or a node port that does not answer. */
export function hollowBackendNote(fleet: Fleet, { ip, port }: Endpoint): string | undefined {
  if (!isInCidr(ip, '10.96.0.0/12') && !(port >= 30_000 && port <= 32_767)) return undefined;
  const node = 'no answer yet. The Service may have chosen a Pod whose node';
  return `kubarium: ${explainHollowNode(fleet, node, 'such a Pod receives no traffic')}\n`;
}
