/** Draws a machine as a stack of layers, and marks those that a cloud provider would run. */
import type { Pod } from '../../api/types.gen.ts';
import { box, column, type Items, row, text } from '../../lib/picture/items.ts';
import { list, moreText } from '../../lib/picture/list.ts';
import type { Group, Tone } from '../../lib/picture/picture.ts';
import { type PlainWord, say } from '../../lib/picture/words/diagrams.ts';
import type { Observer } from '../observer/observer.ts';
import { type DiagramForm, type DiagramSubject, latestOf } from './builder.ts';
import { cut, line } from './items.ts';
import type { MachineData, RunningContainer } from './machine-data.ts';

/** Each service model, with the number of layers from the top that its customer runs. */
const models = [
  { key: 'iaas', name: 'IaaS', yours: 3 },
  { key: 'paas', name: 'PaaS', yours: 1 },
  { key: 'saas', name: 'SaaS', yours: 0 },
] as const;

export const machine: DiagramForm = {
  appliesTo: ({ name }, { observer }) =>
    observer.machines.get(name)?.description.role !== 'workstation',

  async draw({ subject, option, world, observer }) {
    const name = machineOf(subject, observer) ?? '';
    const data = (await world.queryMachine(name, { type: 'layers' }))?.layers;
    if (data === undefined) return undefined;
    const layers = layersOf(data);
    const model = models.find(({ key }) => key === option);
    const shares = model && [
      share('you', 'accent', layers.slice(0, model.yours)),
      share('provider', 'network', layers.slice(model.yours)),
    ];
    return {
      root: column(shares ?? layers, { gap: 4 }),
      options: { label: say('whoRuns'), names: models.map((each) => [each.key, each.name]) },
      notes: model && [say(model.key)],
    };
  },
};

const share = (who: PlainWord, tone: Tone, layers: Items): Group | false =>
  layers.length > 0 &&
  row([text('title', say(who), { tone }), column(layers, { gap: 4, grows: true })], {
    frame: 'area',
    padding: 'slim',
    tone,
  });

function layersOf(data: MachineData): Items {
  const { name, isOn, containers, moreContainers, daemons, distribution, kernel } = data;
  const layer = (word: PlainWord, items: Items, frame: Group['frame'] = 'card'): Group =>
    box(frame, [line([text('title', say(word)), ...items])], { padding: 'slim' });
  const detail = (value: string) => text('caption', value, { priority: 'medium' });
  const size = `${data.cpus} vCPU · ${Number((data.memoryBytes / 2 ** 30).toFixed(1))} GiB`;
  const programs = list(daemons, (each) => text('value', each.name), { places: 7 });
  return [
    containers.length > 0
      ? list(containers, containerCard, { after: [moreText(moreContainers)] })
      : box('outline', [text('caption', say(isOn ? 'noContainers' : 'off'))]),
    isOn && layer('host', [programs, detail(distribution)]),
    isOn && layer('kernel', [text('value', `Linux ${kernel.split('-')[0]}`)]),
    layer('vm', [text('name', name, { names: [name] }), detail(size)], 'machine'),
    layer('hypervisor', [detail(data.hypervisor)]),
    layer('hardware', []),
  ];
}

function containerCard(container: RunningContainer): Group {
  const { pod, name, distribution, image, command, moreProcesses } = container;
  const files = distribution.replace(/ GNU\/Linux| \(.*/g, '') || image;
  return box(
    'pod',
    [
      cut('name', pod || name, 24),
      line([
        cut('caption', files, 24),
        cut('value', moreProcesses > 0 ? `${command} +${moreProcesses}` : command, 20),
      ]),
      text('caption', say('pids', container.pidInside, container.pidOnHost), { priority: 'high' }),
    ],
    { padding: 'slim' },
  );
}

/** Without a subject, returns the machine of the newest Pod, or the last machine. */
function machineOf(subject: DiagramSubject | undefined, observer: Observer): string | undefined {
  const names = [...observer.machines.keys()];
  if (subject?.kind === 'machine') return subject.name;
  if (subject) return names.find((name) => observer.nodeOn(name)?.metadata.name === subject.name);
  const pod = latestOf<Pod>('Pod', observer, ({ spec }) => spec.nodeName !== undefined);
  return pod === undefined ? names.at(-1) : observer.machineOf(pod);
}
