/** Draws who calls whom between the API server and the kubelets, and the firewall rules in the way. */
import { box, column, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import type { FormContext } from '../../form.ts';
import { runs, type ShownMachine } from './facts.ts';
import type { FirewallRule } from './firewall-reader.ts';

const apiPort = 6443;
const kubeletPort = 10_250;

const isServer = ({ observed }: ShownMachine): boolean => observed.components.has('kube-apiserver');

/** Returns undefined for a rule that matches more than a TCP port. */
const portOf = ({ matches }: FirewallRule): string | undefined =>
  /^-p tcp (?:-m tcp )?--dport (\d+)$/.exec(matches)?.[1];

/** Asks the packet filters of both machines. */
async function isBlocked(
  from: ShownMachine,
  to: ShownMachine,
  dport: number,
  { world }: FormContext,
): Promise<boolean> {
  const ends = { src: from.observed.description.ip, dst: to.observed.description.ip, dport };
  const answers = await Promise.all([
    world.queryMachine(from.name, { type: 'connection', chain: 'OUTPUT', ...ends }),
    world.queryMachine(to.name, { type: 'connection', chain: 'INPUT', ...ends }),
  ]);
  return answers.some((answer) => answer?.connection?.isAccepted === false);
}

/** The API server or the kubelet, with the two ends at which it calls and is called. */
export function componentCard(machine: ShownMachine): Group {
  const { name } = machine;
  const end = (id: string, item: Item): Group =>
    box('area', [item], { id: `${name}/${id}`, padding: 'slim', grows: true });
  const caller = end('caller', text('caption', say('calls')));
  const port = end('port', text('value', say('port', isServer(machine) ? apiPort : kubeletPort)));
  const [title, ends] = isServer(machine)
    ? [say('apiServer'), [port, caller]]
    : ['kubelet', [caller, port]];
  // The lower arrow's label is between the two arrows.
  const items = [text('title', title), column(ends, { gap: 13 })];
  return box('card', items, {
    names: [isServer(machine) ? 'api-server' : 'kubelet'],
  });
}

export const firewallItem = ({ firewall }: ShownMachine): Item | false =>
  firewall.length > 0 &&
  column(
    firewall
      .slice(0, 2)
      .map((rule) =>
        text('value', `${rule.chain} ${portOf(rule) ?? '…'} ${rule.target}`, { tone: 'warning' }),
      ),
    { gap: 0, names: ['iptables'] },
  );

export async function connectionLinks(
  machines: readonly ShownMachine[],
  context: FormContext,
): Promise<Link[]> {
  const { fields, hidesCauses } = context;
  const server = machines.find(isServer);
  if (!fields.has('ports') || server === undefined) return [];
  const link = async (from: ShownMachine, to: ShownMachine, port: number): Promise<Link> => {
    const isBroken = !hidesCauses && (await isBlocked(from, to, port, context));
    const tone = isBroken ? 'failed' : 'ready';
    return {
      from: `${from.name}/caller`,
      to: `${to.name}/port`,
      style: 'path',
      axis: 'x',
      tone,
      isBroken,
      label: text('caption', say(port === apiPort ? 'reports' : 'logs'), {
        tone,
        priority: 'medium',
      }),
    };
  };
  return Promise.all(
    machines
      .filter((each) => each !== server && runs(each, 'kubelet'))
      .flatMap((worker) => [
        ...(fields.has('reports') ? [link(worker, server, apiPort)] : []),
        ...(fields.has('log-calls') ? [link(server, worker, kubeletPort)] : []),
      ]),
  );
}
