/** Draws a machine's Docker containers and its Pods. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, partOf, podState, shorten, shortName } from '../../object-items.ts';
import { podHistories } from '../../pod-history.ts';
import { runs, type ShownMachine } from './facts.ts';

export interface Size {
  readonly maxItems: number;
  readonly isTight: boolean;
  /** When a drawn machine lost its power. What started later says how long that took. */
  readonly failedAt: Ms | undefined;
}

/** A Swarm task's container is named SERVICE.SLOT.ID. */
const taskName = /^(.+\.\d+)\.\w{20,}$/;
const padding = [7, 3] as const;

function startNote(at: Ms | undefined, { failedAt, isTight }: Size): Item | false {
  if (at === undefined) return false;
  const isReplacement = failedAt !== undefined && at > failedAt;
  const word = isReplacement
    ? say(isTight ? 'after' : 'replacedAfter', Math.round((at - failedAt) / 1000))
    : common('added');
  return text('caption', word, { tone: 'accent' });
}

function section(title: Phrase, items: readonly Item[], size: Size, id: string): Group {
  const hidden = items.length - size.maxItems;
  // What has stopped comes first, and is the first to be left out.
  const sorted = items.toSorted((a, b) => Number(!a.removedIn) - Number(!b.removedIn));
  return box(
    'area',
    [
      row([text('title', title), hidden > 0 && text('caption', common('more', hidden))]),
      items.length > 0 && column(sorted.slice(-size.maxItems), { gap: 4 }),
    ],
    { id, padding: [6, 4], gap: 3, verticalAlign: 'start', grows: true },
  );
}

export function dockerSection(machine: ShownMachine, { changes }: FormContext, size: Size): Group {
  if (!machine.observed.system.units.has('docker'))
    return box('outline', [text('caption', say('noDocker'))], { padding });
  const items = machine.containers.map(({ id, name, startedAt, endedAt }) => {
    const isRunning = endedAt === undefined;
    const short = name.replace(taskName, '$1');
    const isRestart = startedAt > (machine.poweredOffAt ?? Infinity);
    const start = isRestart
      ? text('caption', say('afterBoot'), { tone: 'accent' })
      : startNote(startedAt >= changes.start ? startedAt : undefined, size);
    const note = isRunning ? start : text('caption', say('stopped'));
    return box('card', [grid(size.isTight ? 1 : 2, [text('name', shorten(short, 14)), note])], {
      id: `docker/${id}`,
      names: [short],
      tone: isRunning ? 'ready' : 'quiet',
      removedIn: isRunning ? undefined : 'stopped',
      padding,
    });
  });
  const isManager = runs(machine, 'swarm-manager');
  const isWorker =
    machine.observed.components.has('swarm-agent') ||
    machine.containers.some(({ name }) => taskName.test(name));
  const title = isManager ? say('manager') : isWorker ? say('worker') : 'Docker';
  return section(title, items, size, `${machine.name}/docker`);
}

export function podSection(machine: ShownMachine, context: FormContext, size: Size): Group {
  const histories = podHistories(context.changes);
  const items = machine.pods.map((pod) => {
    const { tone, word } = podState(pod, context);
    const isStopped = !machine.observed.isOn || isDeleted(pod, context);
    const note = isStopped
      ? text('caption', say('stopped'))
      : tone === 'ready'
        ? startNote(histories.get(pod.metadata.uid)?.createdAt, size)
        : word;
    return box('pod', [grid(size.isTight ? 1 : 2, [text('name', shortName(pod, 14)), note])], {
      ...partOf(pod, context),
      tone: isStopped ? 'quiet' : tone,
      removedIn: isStopped ? 'stopped' : undefined,
      padding,
    });
  });
  return section(size.isTight ? 'Pods' : say('pods'), items, size, `${machine.name}/pods`);
}
