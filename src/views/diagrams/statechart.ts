/** Builds the diagram of a statechart. The machines report its instances: see `statechart/reader.ts`. */
import { kubeletComponent, schedulerComponent } from '../../lib/holds.ts';
import { charts } from '../../world/chart-list.ts';
import type { DiagramSource, DiagramSubject } from './builder.ts';
import type {
  ChartChoice,
  ChartInstanceView,
  ChartOwner,
  ChartScope,
  StatechartData,
} from './statechart-data.ts';
import { chartOwnerOf } from './statechart/owners.ts';
import { maxInstances, sumByKey } from './statechart/reader.ts';
import { shapeOf } from './statechart/shape.ts';

/** The components of the charts that run on few machines, so that the others need not be asked. */
const componentByChart: Readonly<Record<string, string>> = {
  'scheduler-pod': 'kube-scheduler',
  'api-request': 'kube-apiserver',
};

/** The order of controllers that are equally busy. */
const commonControllers = ['deployment-controller', 'replicaset-controller', 'job-controller'];

export async function statechartOf(
  subject: DiagramSubject | undefined,
  source: DiagramSource,
  choice: ChartChoice = {},
): Promise<StatechartData | undefined> {
  const owner = (subject && chartOwnerOf(subject, source.observer)) ?? choice.owner;
  return owner && buildStatechart(owner, choice, source);
}

async function buildStatechart(
  owner: ChartOwner,
  choice: ChartChoice,
  source: DiagramSource,
): Promise<StatechartData | undefined> {
  const whole = owner.scopes.find(({ chart }) => chart === choice.chart) ?? owner.scopes[0];
  const listed = charts.find(({ machine }) => machine.id === whole?.chart);
  if (whole === undefined || listed === undefined) return undefined;
  const controllers = await controllersIn(whole, source);
  const controller = controllers.find((name) => name === choice.controller) ?? controllers[0];
  const scope: ChartScope = {
    ...whole,
    ...(controller !== undefined && { subjects: [`controller ${controller}`] }),
    ...(whole.chart === 'api-request' && { isOwnOnly: choice.isOwnOnly === true }),
  };
  const query = { type: 'chart', scope, instance: choice.instance } as const;
  const answers = machinesOf(scope, source).map((name) => source.queryMachine(name, query));
  const readings = (await Promise.all(answers)).flatMap((answer) => answer?.chart ?? []);
  const instances = readings
    .flatMap((reading) => reading.instances)
    .toSorted((a, b) => movedAt(b) - movedAt(a))
    .filter(({ id }, rank) => rank < maxInstances || id === choice.instance);
  const shape = shapeOf(listed.machine);
  // An instance outside a group stays in its final state until its owner stops it.
  const isActive = (state: string) =>
    shape.states.some(({ id, isFinal }) => id === state && !isFinal);
  return {
    owner,
    scope,
    shape,
    controllers,
    controller,
    component: componentOf(scope, source),
    counts: sumByKey(
      readings.flatMap(({ counts }) => Object.entries(counts)).filter(([state]) => isActive(state)),
    ),
    entries: sumByKey(readings.flatMap(({ entries }) => Object.entries(entries))),
    isRecentOnly: readings.some(({ isRecentOnly }) => isRecentOnly),
    // Ordered by their start, so that the list does not change with every transition.
    instances: instances
      .map((each) => ({
        ...each,
        isRunning: each.isRunning && isActive(each.steps.at(-1)?.to ?? ''),
      }))
      .toSorted((a, b) => b.id.localeCompare(a.id, 'en', { numeric: true })),
    omitted: readings.reduce((sum, { total }) => sum + total, 0) - instances.length,
    focus: (instances.find(({ id }) => id === choice.instance) ?? instances[0])?.id,
  };
}

function componentOf(
  { chart, site, subjects }: ChartScope,
  { observer }: DiagramSource,
): string | undefined {
  if (chart === 'scheduler-pod') return schedulerComponent;
  if (chart === 'work-queue-key') return subjects?.[0]?.replace('controller ', '');
  const machine = chart === 'pod-worker' ? observer.definition.machines[site ?? -1] : undefined;
  return machine && kubeletComponent(machine.name);
}

const movedAt = ({ steps }: ChartInstanceView): number => steps.at(-1)?.at ?? 0;

function machinesOf({ site, chart }: ChartScope, { observer }: DiagramSource): string[] {
  const component = componentByChart[chart];
  return observer.definition.machines
    .filter(({ name }, index) => {
      const facts = observer.machines.get(name);
      return facts && (site ?? index) === index && (!component || facts.components.has(component));
    })
    .map(({ name }) => name);
}

/** Returns the controllers that a scope leaves to choose from. Those that handled users' keys come first. */
async function controllersIn(scope: ChartScope, source: DiagramSource): Promise<string[]> {
  if (scope.chart !== 'work-queue-key' || scope.subjects !== undefined) return [];
  const query = { type: 'queues', since: source.observer.definition.openAt } as const;
  const answers = machinesOf(scope, source).map((name) => source.queryMachine(name, query));
  const activity = sumByKey((await Promise.all(answers)).flatMap((answer) => answer?.queues ?? []));
  const rankOf = (name: string): number =>
    commonControllers.includes(name) ? commonControllers.indexOf(name) : commonControllers.length;
  return Object.entries(activity)
    .map(([subject, keys]) => ({ name: subject.replace('controller ', ''), keys }))
    .toSorted(
      (a, b) =>
        Math.sign(b.keys) - Math.sign(a.keys) ||
        rankOf(a.name) - rankOf(b.name) ||
        b.keys - a.keys ||
        (a.name < b.name ? -1 : 1),
    )
    .map(({ name }) => name);
}
