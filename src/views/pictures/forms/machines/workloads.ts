/** Draws a machine's Docker containers and its Pods. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, briefText, foldable, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import { podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, podState, shorten } from '../../object-items.ts';
import { podHistories } from '../../pod-history.ts';
import { runs, type ShownMachine } from './facts.ts';

/** A Swarm task's container is named SERVICE.SLOT.ID. */
const taskName = /^(.+\.\d+)\.\w{20,}$/;

/** A replacement says how long after the failure of a machine it started. */
function startNote(at: Ms | undefined, failedAt: Ms | undefined): Item | false {
  if (at === undefined) return false;
  const part = { tone: 'accent' } as const;
  if (failedAt === undefined || at <= failedAt) return text('caption', common('added'), part);
  const seconds = Math.round((at - failedAt) / 1000);
  return briefText('caption', say('replacedAfter', seconds), say('after', seconds), part);
}

/** The stopped cards come first. */
function section(title: Item, cards: readonly Group[], id: string): Group {
  const sorted = cards.toSorted((a, b) => Number(!a.removedIn) - Number(!b.removedIn));
  const items = list(sorted, (card) => card, {
    columns: 1,
    places: 5,
    fewest: 2,
    wraps: undefined,
  });
  return box('area', [title, cards.length > 0 && items], {
    id,
    padding: 'slim',
    verticalAlign: 'start',
    grows: true,
  });
}

export function dockerSection(
  machine: ShownMachine,
  { changes }: FormContext,
  failedAt: Ms | undefined,
): Group {
  if (!machine.observed.system.units.has('docker'))
    return box('outline', [text('caption', say('noDocker'))], { padding: 'slim' });
  const cards = machine.containers.map(({ id, name, startedAt, endedAt }) => {
    const isRunning = endedAt === undefined;
    const short = name.replace(taskName, '$1');
    const isRestart = startedAt > (machine.poweredOffAt ?? Infinity);
    const start = isRestart
      ? text('caption', say('afterBoot'), { tone: 'accent' })
      : startNote(startedAt >= changes.start ? startedAt : undefined, failedAt);
    const note = isRunning ? start : text('caption', say('stopped'));
    return box('card', [row([text('name', shorten(short, 14)), note], { wraps: 'whole' })], {
      id: `docker/${id}`,
      names: [short],
      tone: isRunning ? 'ready' : 'quiet',
      removedIn: isRunning ? undefined : 'stopped',
      padding: 'slim',
    });
  });
  const isManager = runs(machine, 'swarm-manager');
  const isWorker =
    machine.observed.components.has('swarm-agent') ||
    machine.containers.some(({ name }) => taskName.test(name));
  const title = isManager ? say('manager') : isWorker ? say('worker') : 'Docker';
  return section(
    foldable('low', text('title', title), text('caption', title)),
    cards,
    `${machine.name}/docker`,
  );
}

export function podSection(
  machine: ShownMachine,
  context: FormContext,
  failedAt: Ms | undefined,
): Group {
  const histories = podHistories(context.changes);
  const cards = machine.pods.map((pod) => {
    const { tone, word } = podState(pod, context);
    const isStopped = !machine.observed.isOn || isDeleted(pod, context);
    const note = isStopped
      ? text('caption', say('stopped'))
      : tone === 'ready'
        ? startNote(histories.get(pod.metadata.uid)?.createdAt, failedAt)
        : word;
    return podCard(pod, context, [], {
      beside: [note],
      state: false,
      tone: isStopped ? 'quiet' : tone,
      removedIn: isStopped ? 'stopped' : undefined,
      padding: 'slim',
    });
  });
  return section(briefText('title', say('pods'), 'Pods'), cards, `${machine.name}/pods`);
}
