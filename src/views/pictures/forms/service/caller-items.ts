/** Draws the sender of a request, and its first link. */
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { shortName, shorten } from '../../object-items.ts';
import type { Caller } from './call.ts';
import type { ServiceFacts } from './facts.ts';

/** The caller's box has no Pod's id, since a Pod may call its own Service. */
export function callerBox(caller: Caller | undefined, id = 'caller'): Group {
  const options = { id, keepsSize: true, minWidth: 104 };
  if (caller === undefined) return box('pod', [text('caption', say('anyPod'))], options);
  const { pod, machine, program } = caller;
  if (pod) {
    const { uid, name } = pod.metadata;
    return box('pod', [row([text('caption', 'Pod'), text('name', shortName(pod, 16))])], {
      ...options,
      key: uid,
      names: [name],
    });
  }
  const title =
    program === 'chromium' ? say('browser') : program === '' ? say('visitors') : machine;
  return box('card', [text('title', title)], { ...options, names: [machine] });
}

export const nodeHeading = (node: string): Group =>
  row([text('caption', say('node')), text('name', shorten(node, 16), { tone: 'node' })]);

export const programLabel = ({ program }: Caller): Text | undefined =>
  program === '' || program === 'chromium'
    ? undefined
    : text('value', shorten(program, 12), { tone: 'accent' });

export function sentLink({ call }: ServiceFacts, to: string, axis: Link['axis']): Link {
  const ends = { from: 'caller', to, axis, id: 'sent' };
  if (call === undefined) return { ...ends, style: 'possible' };
  return {
    ...ends,
    style: 'path',
    badge: 'sent',
    addedIn: 'sent',
    isBroken: call.obstacle === 'unreached',
    label: programLabel(call.caller),
  };
}
