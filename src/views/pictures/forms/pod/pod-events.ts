/** Draws Event objects beside the Pod that they report on, which may no longer exist. */
import type { ApiObject } from '../../../../api/object.ts';
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { Drawing, FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { causeIn } from '../../pod-failures.ts';
import { clip, fitted } from './sources.ts';

interface PodEvent extends ApiObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly source?: { readonly component?: string };
  readonly reportingComponent?: string;
  readonly involvedObject: {
    readonly kind?: string;
    readonly name?: string;
    readonly uid?: string;
  };
}

const maxEvents = 3;

/** A failed pull's cause is at the end of a long message. */
const briefMessage = ({ message = '' }: PodEvent): string =>
  message.replace(/rpc error: .*failed to resolve reference.*/, (error) => `…${causeIn(error)}`);

/** Draws the first event of each reason about the Pod that has the subject's newest event. */
export function drawEvents({ objects, observer, fields }: FormContext): Drawing | undefined {
  const all = (objects as readonly PodEvent[])
    .filter(({ kind, involvedObject }) => kind === 'Event' && involvedObject.kind === 'Pod')
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''),
    );
  const about = all.at(-1)?.involvedObject;
  if (about === undefined) return undefined;
  const own = all.filter(({ involvedObject }) => involvedObject.uid === about.uid);
  const events = own
    .filter((event) => own.find(({ reason }) => reason === event.reason) === event)
    .slice(0, maxEvents);
  const isGone = !observer.objects.has(about.uid ?? '');
  const pod = box(
    isGone ? 'outline' : 'pod',
    [
      row([text('caption', 'Pod'), text('name', shorten(about.name ?? '', 16))]),
      isGone && text('title', common('deleted'), { tone: 'failed' }),
      isGone && text('caption', say('noLog')),
    ],
    { id: 'pod', names: [about.name ?? ''] },
  );
  const card = (event: PodEvent): Group => {
    const tone = event.type === 'Warning' ? 'warning' : undefined;
    const source = event.source?.component ?? event.reportingComponent ?? '';
    return box(
      'card',
      [
        row([
          text('caption', 'Event'),
          text('title', event.reason ?? '', { tone }),
          text('caption', source.replace('default-', ''), { priority: 'high' }),
        ]),
        fields.has('events') &&
          fitted((length) => text('value', clip(briefMessage(event), length + 8))),
      ],
      { id: event.metadata.uid, names: ['event-object'], tone, padding: 'slim' },
    );
  };
  const stored = column([text('caption', say('storedEvents')), ...events.map(card)]);
  const links = events.map(({ metadata }): Link => ({
    from: metadata.uid,
    to: 'pod',
    style: 'dashed',
    axis: 'x',
  }));
  return { root: row([pod, stored], { gap: 'links' }), links, moments: [] };
}
