/** Draws kubeadm's latest run on a machine: its phases, and how it ended. */
import { column, shrinking, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { card, line, type Sheet } from './sheet.ts';
import { errorLines, type Machine } from './system-items.ts';

const tones = { done: 'ready', failed: 'failed', interrupted: 'warning' } as const;

/** Returns the first failed check, or else the error's first line. */
const firstErrorIn = (problem: string): string | undefined =>
  /\[ERROR [^\]]*\]:? *(.*)/.exec(problem)?.[1] ?? problem.split('\n')[0];

export function kubeadmCard(sheet: Sheet, { id, machine }: Machine): Group {
  const { observer, changes } = sheet.context;
  const part = { id: `${id}/kubeadm`, names: ['kubeadm'] };
  const run = observer.cluster.facts.get(machine)?.kubeadm;
  if (run === undefined)
    return card([line([text('name', 'kubeadm'), text('caption', say('notRun'))])], {
      ...part,
      frame: 'outline',
    });
  const { command = '', problem, done = [], isUnverified } = run;
  const outcome = run.outcome as keyof typeof tones | undefined;
  const events = changes
    .ofType('kubeadm')
    .filter(({ record }) => record.machine === machine && record.command === command);
  const last = events.findLast(({ record }) => record.event !== 'end')?.record;
  const wait = outcome !== 'done' && last?.event === 'wait' ? last.for : undefined;
  const sign =
    events.length > 0
      ? sheet.sign('kubeadm', events.at(-1)?.at ?? 0, say('kubeadmRan', command))
      : {};
  // A phase with one part, such as `etcd local`, is traced only under that part's name.
  const finished = done.flatMap((phase) =>
    outcome === 'done' || !phase.includes('/') ? phase.split('/', 1) : [],
  );
  const phases = sheet.has('phases') ? [...new Set(finished)] : [];
  const isPartial = outcome === 'done' && command === 'init' && !done.includes('show-join-command');
  const isNew = (phase: string): boolean =>
    events.some(({ record }) => record.event === 'done' && record.phase === phase);
  const isTrusted = events.some(({ record }) => record.event === 'trust');
  const failure = events
    .flatMap(({ record }) => (record.event === 'end' ? (record.problem ?? []) : []))
    .at(-1);
  const earlierError =
    outcome === 'done' &&
    failure !== undefined &&
    errorLines(sheet, firstErrorIn(failure), 'quiet');
  return card(
    [
      earlierError &&
        column([text('caption', say('failedBefore'), { tone: 'failed' }), earlierError], {
          align: 'start',
          gap: 0,
          priority: 'low',
        }),
      line([
        text('name', `kubeadm ${command}`),
        text('title', say(isPartial ? 'phasesDone' : (outcome ?? 'running')), {
          ...sign,
          tone: isPartial ? 'quiet' : outcome && tones[outcome],
        }),
      ]),
      phases.length > 0 &&
        shrinking([9, 8, 5, 2], (count) =>
          column(
            phases
              .slice(-count)
              .map((phase) =>
                text('value', `✓ ${phase}`, { tone: isNew(phase) ? 'accent' : 'quiet' }),
              ),
            { align: 'start', gap: 0 },
          ),
        ),
      isTrusted &&
        text('caption', say(isUnverified ? 'unverified' : 'verified'), {
          tone: isUnverified ? 'failed' : 'ready',
          priority: 'high',
        }),
      wait && text('caption', say(`wait-${wait}`), { tone: 'warning', priority: 'high' }),
      errorLines(
        sheet,
        events.length > 0 && outcome === 'failed' && problem ? firstErrorIn(problem) : undefined,
      ),
    ],
    part,
  );
}
