/** Draws the stages between a Pod's deletion and the exit of its container, each with its time. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, chain, column, type Items, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Moment, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { Drawing, FormContext } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { shortImage } from '../../object-items.ts';
import { runtimeUidOf } from '../../pod-history.ts';
import { momentAt } from '../../shown-moments.ts';
import type { PodFacts } from './facts.ts';

interface Stage {
  readonly id: string;
  /** Undefined until it happens. */
  readonly at: Ms | undefined;
  readonly title: Phrase;
  readonly lines: Items;
  readonly tone: Tone;
  readonly sentence: Phrase;
}

function stagesOf(facts: PodFacts, { changes, world }: FormContext): Stage[] {
  const { pod, deletedAt, contents } = facts;
  const [{ name = '', image = '', lifecycle } = {}] = pod.spec.containers;
  const records = changes
    .ofType('container')
    .filter(
      ({ at, record }) =>
        record.uid === runtimeUidOf(pod) && record.name === name && at >= (deletedAt ?? Infinity),
    );
  const stop = records.find(({ record }) => record.state === 'stopping');
  const exit = records.find(({ record }) => record.state === 'exited');
  const isKilled = exit?.record.killed !== undefined;
  const signal = contents?.stopSignals[image] ?? 'SIGTERM';
  const secondsSince = (start: Ms, end = world.now): number => Math.round((end - start) / 1000);
  const ranOn = stop ? secondsSince(stop.at, exit?.at) : 0;
  const hook: Stage = {
    id: 'pre-stop',
    at: deletedAt,
    title: 'preStop',
    lines: [
      deletedAt !== undefined &&
        text('caption', say('runsFor', secondsSince(deletedAt, (stop ?? exit)?.at))),
    ],
    tone: 'plain',
    sentence: say('hookRan'),
  };
  return [
    {
      id: 'deleted',
      at: deletedAt,
      title: say('podDeleted'),
      lines: [text('caption', say('gracePeriod', pod.spec.terminationGracePeriodSeconds ?? 30))],
      tone: 'plain',
      sentence: say('podWasDeleted', pod.metadata.name),
    },
    ...(lifecycle?.preStop ? [hook] : []),
    {
      id: 'signalled',
      at: stop?.at,
      title: signal,
      lines: [
        text('caption', say('fromKubelet')),
        ranOn > 0 && text('caption', say('keepsRunning', ranOn), { tone: 'warning' }),
      ],
      tone: 'accent',
      sentence: say('signalWasSent', signal),
    },
    {
      id: 'stopped',
      at: exit?.at,
      title: isKilled ? 'SIGKILL' : say(exit ? 'exitsItself' : 'stopped'),
      lines: [exit && text('caption', say('exitCode', exit.record.exitCode ?? 0))],
      tone: isKilled ? 'failed' : 'ready',
      sentence: say(isKilled ? 'containerWasKilled' : 'containerExited', name),
    },
  ];
}

function stageCard({ id, at, title, lines, tone }: Stage, start: Ms): Group {
  if (at === undefined) return box('outline', [text('title', title), ...lines], { id });
  const time = text('focus', say('seconds', Math.round((at - start) / 1000)));
  const content = column([time, text('title', title, { tone }), ...lines], { wraps: 'whole' });
  return box('card', [content], { id, tone, badge: id, addedIn: id });
}

export function drawTermination(facts: PodFacts, context: FormContext): Drawing {
  const stages = stagesOf(facts, context);
  const image = shortImage(facts.pod.spec.containers[0]?.image ?? '');
  const steps = chain(
    stages.flatMap((stage, index) => [
      index > 0 && ({ style: stage.at === undefined ? 'possible' : 'path' } as const),
      stageCard(stage, facts.deletedAt ?? 0),
    ]),
  );
  const pod = podCard(facts.pod, context, [text('pair', image, { priority: 'low' })], {
    keepsSize: true,
    wraps: 'whole',
  });
  return {
    root: column([pod, steps], { gap: 'wide' }),
    links: [],
    moments: stages.flatMap(({ id, at, sentence }): Moment[] => momentAt(id, at, sentence)),
  };
}
