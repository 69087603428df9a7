/** Reads what runs on each machine of a subject. */
import type { Node, Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { MachineData } from '../../../diagrams/machine-data.ts';
import { type MachineFacts, notReadyOf } from '../../../observer/machine-view.ts';
import type { ContainerRunFacts } from '../../../observer/standalone-containers.ts';
import type { FormContext } from '../../form.ts';
import { subjectPods } from '../../pod-history.ts';
import type { FirewallRule } from './firewall-reader.ts';

export interface ShownMachine {
  readonly name: string;
  readonly observed: MachineFacts;
  readonly layers: MachineData | undefined;
  readonly firewall: readonly FirewallRule[];
  /** Undefined without a Node. */
  readonly isReady: boolean | undefined;
  readonly wasReady: boolean | undefined;
  readonly poweredOffAt: Ms | undefined;
  /** Docker's containers that run, or that stopped during the changes. */
  readonly containers: readonly ContainerRunFacts[];
  readonly pods: readonly Pod[];
}

const maxMachines = 3;

const isReady = (node: Node | undefined): boolean | undefined =>
  node && notReadyOf(node) === undefined;

export const runs = ({ observed }: ShownMachine, component: string): boolean =>
  observed.isOn && observed.components.get(component)?.isRunning === true;

export async function readMachines(context: FormContext): Promise<ShownMachine[]> {
  const { observer, world, changes, fields } = context;
  const pods = subjectPods(context);
  const machines: ShownMachine[] = [];
  for (const name of context.machines.slice(0, maxMachines)) {
    const observed = observer.machines.get(name);
    if (observed === undefined) continue;
    const node = observer.nodeOn(name);
    const layers = fields.has('system') || fields.has('hypervisor');
    machines.push({
      name,
      observed,
      layers: layers ? (await world.queryMachine(name, { type: 'layers' }))?.layers : undefined,
      firewall: fields.has('ports')
        ? ((await world.queryMachine(name, { type: 'firewall' }))?.firewall ?? [])
        : [],
      isReady: isReady(node),
      wasReady: isReady(node && changes.before(node)),
      poweredOffAt: changes
        .ofType('power')
        .findLast(({ record }) => record.machine === name && !record.isOn)?.at,
      containers: (fields.has('docker') ? (observed.containerRuns ?? []) : []).filter(
        ({ endedAt = Infinity }) => endedAt >= changes.start,
      ),
      pods: pods.filter((pod) => observer.machineOf(pod) === name),
    });
  }
  return machines;
}
