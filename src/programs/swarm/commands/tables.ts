/** The parts that the lists of nodes, services and tasks share. */
import { formatMicroTime } from '../../../kernel/calendar.ts';
import { invalidFlagValue } from '../../../lib/flags/pflag.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { CommandContext } from '../../docker/command.ts';
import { EngineError, NotSimulatedError } from '../../docker/engine/errors.ts';
import { shortId } from '../../docker/engine/ids.ts';
import { splitPair } from '../../docker/filters.ts';
import { FlagError } from '../../docker/flags.ts';
import {
  formatList,
  humanDuration,
  listFormatFlag,
  runTemplate,
  tableOf,
} from '../../docker/format.ts';
import { nodeOf, type Store, type Task, type TaskTemplate } from '../store.ts';

export const listFlags = {
  ...listFormatFlag,
  'f,filter=filter': 'Show only what matches KEY=value',
  'q,quiet': 'Only display IDs',
};

export const taskListFlags = { ...listFlags, 'no-trunc': 'Print values in full' };

export const inspectFlags = {
  'f,format=string': "How to print: a Go template or 'json'",
  pretty: 'Print a summary instead of JSON',
};

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const timeText = (ms: number): string => formatMicroTime(ms);

/** Returns an image's name with the digest that the service has recorded. */
export const pinnedImage = ({ image, digest }: TaskTemplate): string =>
  digest === '' ? image : `${image}@${digest}`;

/** Sorts by a text in which numbers count by their value, so that `web.2` precedes `web.10`. */
export function sortNaturally<T>(items: readonly T[], textOf: (item: T) => string): T[] {
  const keyOf = (item: T) => textOf(item).replaceAll(/\d+/g, (digits) => digits.padStart(25, '0'));
  return items.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}

/**
 * Returns the items that pass one value of each `--filter` key.
 * @param others the real command's other filters.
 */
export function applyFilters<T>(
  { flags, path }: CommandContext,
  items: readonly T[],
  tests: Readonly<Record<string, (item: T, value: string) => boolean>>,
  others: readonly string[],
): T[] {
  const given = flags.values('filter').map((text) => {
    const [key, value] = splitPair(text);
    const problem = 'bad format of filter (expected name=value)';
    if (value === undefined) throw new FlagError(invalidFlagValue('-f, --filter', text, problem));
    if (others.includes(key)) throw new NotSimulatedError(`the filter ${key} of ${path}`);
    if (!Object.hasOwn(tests, key)) throw new EngineError(`invalid filter '${key}'`);
    return { key, value };
  });
  return items.filter((item) =>
    given.every(({ key }) => given.some((one) => one.key === key && tests[key]?.(item, one.value))),
  );
}

/** Prints rows as `--format` and `--quiet` ask, or as a table of all the headings. */
export function printList(
  { process, flags }: CommandContext,
  headings: Readonly<Record<string, string>>,
  rows: readonly JsonObject[],
  table = tableOf(Object.keys(headings).join(' ')),
): void {
  const given = flags.value('format') || 'table';
  const standard = flags.has('quiet') ? '{{.ID}}' : table;
  process.print(formatList('docker', given === 'table' ? standard : given, headings, rows));
}

/** Prints objects as a JSON list, or as `--format` asks. */
export function printInspected(
  { process, flags }: CommandContext,
  objects: readonly JsonObject[],
): void {
  const format = flags.value('format');
  if (!format) return process.print(`${JSON.stringify(objects, undefined, 4)}\n`);
  if (format === 'json') return process.print(`${JSON.stringify(objects)}\n`);
  for (const object of objects) process.print(`${runTemplate('docker', format, object)}\n`);
}

const maxErrorLength = 30;

/** Prints tasks by slot, each with the tasks that it has replaced below it. */
export function printTasks(context: CommandContext, store: Store, all: readonly Task[]): void {
  const { flags, process } = context;
  const isWhole = flags.has('no-trunc');
  const isTable = (flags.value('format') || 'table').startsWith('table');
  const hostOf = ({ nodeId }: Task) => nodeOf(store, nodeId)?.hostname ?? nodeId;
  const tests = {
    id: ({ id }: Task, value: string) => id.startsWith(value),
    name: ({ name }: Task, value: string) => name.startsWith(value),
    node: (task: Task, value: string) => [hostOf(task), task.nodeId].includes(value),
    'desired-state': ({ desiredState }: Task, value: string) =>
      desiredState === value.toLowerCase(),
  };
  const chosen = applyFilters(context, all, tests, ['label', 'service']);
  const tasks = sortNaturally(chosen.toReversed(), ({ name }) => name);
  const rows = tasks.map((task, index) => {
    const { id, name, template, state, error } = task;
    const age = humanDuration(process.site.clock - task.changedAt).toLowerCase();
    const isCut = !isWhole && error.length > maxErrorLength;
    return {
      ID: isWhole ? id : shortId(id),
      Name: isTable && tasks[index - 1]?.name === name ? ` \\_ ${name}` : name,
      Image: isWhole ? pinnedImage(template) : template.image,
      Node: hostOf(task),
      DesiredState: capitalize(task.desiredState),
      CurrentState: `${capitalize(state)} ${age} ago`,
      Error: error && `"${isCut ? `${error.slice(0, maxErrorLength - 1)}…` : error}"`,
      Ports: '',
    };
  });
  const headings = {
    ID: 'ID',
    Name: 'NAME',
    Image: 'IMAGE',
    Node: 'NODE',
    DesiredState: 'DESIRED STATE',
    CurrentState: 'CURRENT STATE',
    Error: 'ERROR',
    Ports: 'PORTS',
  };
  printList(context, headings, rows);
}
