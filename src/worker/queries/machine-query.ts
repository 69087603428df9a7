/**
 * Queries that need the machine itself: live statecharts, processes, routes, files. They run in the
 * machine's thread (the director's or a shard's) and return plain data.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Machine } from '../../host/index.ts';
import { completeOn } from './complete.ts';
import { chartsOf } from './inspect/chart-view.ts';
import { componentCharts, reflectorTable } from './inspect/component.ts';
import { type Table, machineTables, podTables, processTable } from './inspect/tables.ts';
import type { DecisionFacts } from '../observer/observer.ts';
import type { ChartView, Completion } from '../protocol.ts';

export type MachineQuery =
  | { readonly type: 'pod'; readonly pod: Pod; readonly decision?: DecisionFacts }
  | { readonly type: 'machine' }
  | { readonly type: 'component'; readonly name: string }
  /** Tab completion. `objects` are the objects that a command may name. */
  | {
      readonly type: 'complete';
      readonly line: string;
      readonly cursor: number;
      readonly objects: readonly ApiObject[];
    };

export interface MachineDetails {
  readonly charts: readonly ChartView[];
  readonly tables: readonly Table[];
  readonly completion?: Completion;
}

export function runMachineQuery(machine: Machine, request: MachineQuery): MachineDetails {
  switch (request.type) {
    case 'pod':
      return {
        charts: podCharts(request.pod, machine),
        tables: podTables(request.pod, machine, request.decision),
      };
    case 'machine':
      return {
        charts: chartsOf(machine.site, (about) => about === `lease ${machine.name}`),
        tables: machine.isOn ? machineTables(machine) : [],
      };
    case 'component':
      return component(machine, request.name);
    case 'complete': {
      const { line, cursor, objects } = request;
      return { charts: [], tables: [], completion: completeOn(machine, objects, line, cursor) };
    }
  }
}

function component(machine: Machine, name: string): MachineDetails {
  const processes = [...machine.processes.values()].filter(({ program }) => program.name === name);
  return {
    charts: processes.length === 0 ? [] : componentCharts(machine, name),
    tables: [processTable(processes), reflectorTable(machine, name)].filter(
      ({ rows }) => rows.length > 0,
    ),
  };
}

/** Returns the charts of a Pod's worker, sandboxes, containers, probes and image pulls. */
function podCharts({ metadata, spec }: Pod, node: Machine): ChartView[] {
  const key = `${metadata.namespace ?? ''}/${metadata.name}`;
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const pulls = new Set(containers.map(({ image }) => `pull ${image ?? ''}`));
  return chartsOf(node.site, (subject) => {
    const about = subject.slice(subject.indexOf(' ') + 1);
    return about === key || about.startsWith(`${key}/`) || pulls.has(subject);
  });
}
