/** `kubarium charts`: lists the statecharts of the simulated components. */
import type { AnyStateNode } from 'xstate';
import { jsonConfigOf } from '../charts/json-config.ts';
import { charts } from '../../world/chart-list.ts';
import { UsageError, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';

export async function run(args: ParsedArguments): Promise<number> {
  if (args.positional.length > 0) throw new UsageError(`usage: kubarium ${usages.charts.usage}`);
  console.log(args.flags['json'] === true ? json() : table());
  return 0;
}

function json(): string {
  const list = charts.map(({ component, machine }) => ({
    component,
    id: machine.id,
    config: jsonConfigOf(machine),
  }));
  return JSON.stringify(list, undefined, 2);
}

function table(): string {
  const rows = [
    ['COMPONENT', 'CHART', 'STATES'],
    ...charts.map(({ component, machine }) => [
      component,
      machine.id,
      leavesOf(machine.root).join(', '),
    ]),
  ];
  const width = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)) + 3;
  return rows
    .map(
      ([component = '', id = '', states]) =>
        component.padEnd(width(0)) + id.padEnd(width(1)) + states,
    )
    .join('\n');
}

function leavesOf(node: AnyStateNode): string[] {
  const children: AnyStateNode[] = Object.values(node.states);
  return children.length === 0 ? [node.path.join('.')] : children.flatMap(leavesOf);
}
