/** Machines side by side, each with its operating system, its background programs and its containers. */
import {
  box,
  changedValue,
  column,
  type Items,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import { nodeCard } from '../../cards.ts';
import type { Form, FormContext } from '../../form.ts';
import { componentCard, connectionLinks, firewallItem } from './connections.ts';
import { readMachines, runs, type ShownMachine } from './facts.ts';
import { waitBoxes } from './waits.ts';
import { dockerSection, podSection } from './workloads.ts';

function statusItem({ isReady, wasReady }: ShownMachine): Item | false {
  const wordOf = (value: boolean | undefined): string => (value ? 'Ready' : 'NotReady');
  return (
    isReady !== undefined &&
    changedValue(
      text('name', wordOf(isReady), { tone: isReady ? 'ready' : 'failed' }),
      wordOf(wasReady ?? isReady),
      'status',
    )
  );
}

function daemonCard(machine: ShownMachine, name: string, { changes }: FormContext): Group {
  const isRunning = runs(machine, name);
  const changedAt = machine.observed.system.units.get(name)?.at ?? -Infinity;
  const isNew = isRunning && changedAt >= changes.start;
  const tone = isNew ? 'accent' : isRunning ? 'ready' : 'failed';
  const state = say(isNew ? 'startedAgain' : isRunning ? 'running' : 'stopped');
  return box('card', [text('name', name), text('caption', state, { tone })], {
    names: [name],
    tone,
    padding: 'slim',
    grows: true,
  });
}

function systemCards({ layers }: ShownMachine, { fields }: FormContext): Items {
  if (!fields.has('system') || !layers) return [];
  const distribution = text('title', layers.distribution.replace(/ LTS$/, ''));
  const kernel = fields.has('kernel') && text('value', layers.kernel);
  return [
    box('card', [text('caption', say('system'), { priority: 'medium' }), distribution]),
    box('card', [text('title', say('ownKernel')), kernel], {
      tone: 'accent',
      names: ['linux-kernel'],
    }),
  ];
}

function machineCard(
  machine: ShownMachine,
  all: readonly ShownMachine[],
  context: FormContext,
): Group {
  const failedAt = all.find(({ poweredOffAt }) => poweredOffAt !== undefined)?.poweredOffAt;
  const { fields, objects } = context;
  const { name, observed, poweredOffAt, pods } = machine;
  const hasPods = pods.length > 0 && objects.some(({ kind }) => kind !== 'Node');
  const power = observed.isOn
    ? poweredOffAt !== undefined && text('title', say('onAgain'), { tone: 'accent' })
    : text('title', say('off'), { tone: 'failed' });
  const daemons = ['kubelet', 'containerd'].map((each) => daemonCard(machine, each, context));
  const status = fields.has('status') && statusItem(machine);
  // The arrows between ports are straight only if all machines have equally high headings.
  const isStatusBelow = fields.has('ports');
  return nodeCard(
    name,
    [
      isStatusBelow && status,
      fields.has('provider') && text('title', say('yours'), { tone: 'accent' }),
      fields.has('ports') && componentCard(machine),
      fields.has('firewall') && firewallItem(machine),
      fields.has('docker') && dockerSection(machine, context, failedAt),
      hasPods && podSection(machine, context, failedAt),
      ...(fields.has('waits') && failedAt !== undefined
        ? waitBoxes(machine, all, context, failedAt)
        : []),
      fields.has('daemons') && row(daemons, { wraps: 'whole' }),
      ...systemCards(machine, context),
    ],
    {
      role: fields.has('hypervisor') && say('vm'),
      beside: [power, !isStatusBelow && status],
      tone: observed.isOn ? undefined : 'failed',
      verticalAlign: 'start',
      grows: true,
    },
  );
}

const hypervisorCard = ([first]: readonly ShownMachine[], { fields }: FormContext): Group =>
  box(
    'area',
    [
      row([text('caption', say('hypervisor')), text('title', first?.layers?.hypervisor ?? '')]),
      text('caption', say('hardware')),
      fields.has('provider') && text('title', say('providers'), { tone: 'ready' }),
    ],
    { id: 'hypervisor', padding: 'slim' },
  );

export const machines: Form = {
  title: say('title'),
  appliesTo: () => false,

  async draw(context) {
    const shown = await readMachines(context);
    const links = await connectionLinks(shown, context);
    const gap = context.fields.has('ports') && space({ link: links[0] });
    const cards = shown.map((machine) => machineCard(machine, shown, context));
    const root = column([
      row(
        cards.flatMap((card, index) => [index > 0 && gap, card]),
        {
          wraps: gap ? undefined : 'rows',
          wrapsFrom: 'high',
        },
      ),
      context.fields.has('hypervisor') && hypervisorCard(shown, context),
      moreText(context.machines.length - shown.length),
    ]);
    return { root, links, moments: [] };
  },
};
