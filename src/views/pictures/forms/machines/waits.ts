/** Says what Swarm's manager and the control plane waited for, before they replaced a lost machine's containers. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/machines.ts';
import {
  heartbeatMs,
  missedHeartbeats,
  restartDelayMs,
} from '../../../../programs/swarm/protocol.ts';
import { buildRun } from '../../../../trace/lanes/build-run.ts';
import type { FormContext } from '../../form.ts';
import { runs, type ShownMachine } from './facts.ts';

const waitsBox = (name: string, lines: readonly Phrase[]): Group | false =>
  lines.length > 0 &&
  box(
    'outline',
    [say('waited', name), ...lines].map((line, index) =>
      text(index === 0 ? 'title' : 'caption', line, { tone: 'accent' }),
    ),
    { padding: 'slim', priority: 'high' },
  );

function swarmWaits({ containers }: ShownMachine, failedAt: Ms): Phrase[] {
  return containers.some(({ startedAt }) => startedAt > failedAt)
    ? [
        say('missedHeartbeats', missedHeartbeats, heartbeatMs / 1000),
        say('restartDelay', restartDelayMs / 1000),
      ]
    : [];
}

function kubernetesWaits({ observer, objects, world }: FormContext, failedAt: Ms): Phrase[] {
  const fields = new Set(['pods', 'node-grace', 'toleration']);
  const { gaps } = buildRun(observer.tracks, {
    objects,
    fields,
    from: failedAt,
    to: world.now,
  }).run;
  return gaps.map(({ lane, from, to, label }) =>
    lane.startsWith('Node/') ? say('noHeartbeat', Math.round((to - from) / 1000)) : label,
  );
}

/** Returns the boxes for a machine that is a Swarm manager, or has the control plane. */
export function waitBoxes(
  machine: ShownMachine,
  all: readonly ShownMachine[],
  context: FormContext,
  failedAt: Ms,
): (Group | false)[] {
  const swarm = all.map((each) => swarmWaits(each, failedAt)).find(({ length }) => length > 0);
  const labels = context.observer.nodeOn(machine.name)?.metadata.labels ?? {};
  return [
    runs(machine, 'swarm-manager') && waitsBox('Swarm', swarm ?? []),
    'node-role.kubernetes.io/control-plane' in labels &&
      waitsBox('Kubernetes', kubernetesWaits(context, failedAt)),
  ];
}
