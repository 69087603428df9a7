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

function drops({ firewall }: ShownMachine, chain: string, port: number): boolean {
  const first = firewall.find((rule) => rule.chain === chain && portOf(rule) === String(port));
  return /^(DROP|REJECT)$/.test(first?.target ?? '');
}

/** The API server or the kubelet, with the two ends at which it calls and is called. */
export function componentCard(machine: ShownMachine): Group {
  const { name } = machine;
  const end = (id: string, item: Item): Group =>
    box('area', [item], { id: `${name}/${id}`, padding: [6, 6], grows: true });
  const caller = end('caller', text('caption', say('calls')));
  const port = end('port', text('value', say('port', isServer(machine) ? apiPort : kubeletPort)));
  const items = isServer(machine)
    ? [text('title', say('apiServer')), port, caller]
    : [text('title', 'kubelet'), caller, port];
  return box('card', items, {
    names: [isServer(machine) ? 'api-server' : 'kubelet'],
    gap: 6,
    padding: [8, 6],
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

export function connectionLinks(
  machines: readonly ShownMachine[],
  { fields, hidesCauses }: FormContext,
  hasLabels: boolean,
): Link[] {
  const server = machines.find(isServer);
  if (!fields.has('ports') || server === undefined) return [];
  const link = (from: ShownMachine, to: ShownMachine, port: number): Link => {
    const isBroken = !hidesCauses && (drops(from, 'OUTPUT', port) || drops(to, 'INPUT', port));
    const tone = isBroken ? 'failed' : 'ready';
    return {
      from: `${from.name}/caller`,
      to: `${to.name}/port`,
      style: 'path',
      axis: 'x',
      tone,
      isBroken,
      label: hasLabels
        ? text('caption', say(port === apiPort ? 'reports' : 'logs'), { tone })
        : undefined,
    };
  };
  return machines
    .filter((each) => each !== server && runs(each, 'kubelet'))
    .flatMap((worker) => [
      ...(fields.has('reports') ? [link(worker, server, apiPort)] : []),
      ...(fields.has('log-calls') ? [link(server, worker, kubeletPort)] : []),
    ]);
}
