/** Machines side by side, each with its operating system, its background programs and its containers. */
import { box, changedValue, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import type { Form, FormContext } from '../../form.ts';
import { componentCard, connectionLinks, firewallItem } from './connections.ts';
import { readMachines, runs, type ShownMachine } from './facts.ts';
import { dockerSection, podSection, type Size } from './workloads.ts';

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
    padding: [7, 3],
    gap: 0,
    grows: true,
  });
}

function machineBox(machine: ShownMachine, context: FormContext, size: Size): Group {
  const { fields } = context;
  const { name, observed, layers, poweredOffAt } = machine;
  const hasPods = context.objects.some(({ kind }) => kind !== 'Node');
  const sections = [
    fields.has('docker') && dockerSection(machine, context, size),
    hasPods && machine.pods.length > 0 && podSection(machine, context, size),
  ];
  const power = observed.isOn
    ? poweredOffAt !== undefined && text('title', say('onAgain'), { tone: 'accent' })
    : text('title', say('off'), { tone: 'failed' });
  const kernel = fields.has('kernel') && text('value', layers?.kernel ?? '');
  return box(
    'machine',
    [
      grid(size.isTight ? 1 : 3, [
        row([fields.has('hypervisor') && text('caption', say('vm')), text('name', name)]),
        power,
        fields.has('status') && statusItem(machine),
      ]),
      fields.has('provider') && text('title', say('yours'), { tone: 'accent' }),
      fields.has('ports') && componentCard(machine),
      fields.has('firewall') && firewallItem(machine),
      ...sections,
      fields.has('daemons') &&
        grid(
          size.isTight ? 1 : 2,
          ['kubelet', 'containerd'].map((each) => daemonCard(machine, each, context)),
          { gap: 6 },
        ),
      ...(fields.has('system') && layers
        ? [
            box(
              'card',
              [
                text('caption', say('system')),
                text('title', layers.distribution.replace(/ LTS$/, '')),
              ],
              { padding: [6, 4] },
            ),
            box('card', [text('title', say('ownKernel')), kernel], {
              tone: 'accent',
              names: ['linux-kernel'],
              padding: [6, 4],
            }),
          ]
        : []),
    ],
    {
      id: `machine/${name}`,
      key: `machine/${name}`,
      names: [name],
      tone: observed.isOn ? undefined : 'failed',
      verticalAlign: 'start',
      grows: true,
      gap: 6,
      padding: size.isTight ? [5, 5] : [10, 8],
      minWidth: size.isTight ? 0 : 170,
    },
  );
}

function arrange(
  machines: readonly ShownMachine[],
  links: readonly Link[],
  context: FormContext,
  size: Size,
): Arrangement {
  const { fields } = context;
  const hasLinks = fields.has('ports');
  const hasLabels = !size.isTight || machines.length < 3;
  const hypervisor =
    fields.has('hypervisor') &&
    box(
      'area',
      [
        row([
          text('caption', say('hypervisor')),
          text('title', machines[0]?.layers?.hypervisor ?? ''),
        ]),
        text('caption', say('hardware')),
        fields.has('provider') && text('title', say('providers'), { tone: 'ready' }),
      ],
      { id: 'hypervisor', padding: [8, 5], gap: 0 },
    );
  const boxes = machines.map((machine) => machineBox(machine, context, size));
  const hidden = context.machines.length - machines.length;
  const gap = hasLinks ? (hasLabels ? 116 : 22) : size.isTight ? 5 : 14;
  return {
    root: column(
      [row(boxes, { gap }), hypervisor, hidden > 0 && text('caption', common('more', hidden))],
      { gap: 8 },
    ),
    links: links
      .filter(({ from, to }) =>
        [from, to].every((end) => machines.some(({ name }) => end.startsWith(`${name}/`))),
      )
      .map((link) => (hasLabels ? link : { ...link, label: undefined })),
  };
}

export const machines: Form = {
  title: say('title'),
  appliesTo: () => false,

  async draw(context) {
    const shown = await readMachines(context);
    const links = await connectionLinks(shown, context);
    const failedAt = shown.find(({ poweredOffAt }) => poweredOffAt !== undefined)?.poweredOffAt;
    return {
      arrangements: [
        ...[4, 3, 2, 1].flatMap((maxItems) =>
          [false, true].map((isTight) =>
            arrange(shown, links, context, { maxItems, isTight, failedAt }),
          ),
        ),
        arrange(shown.slice(0, 2), links, context, { maxItems: 1, isTight: true, failedAt }),
      ],
      moments: [],
    };
  },
};
