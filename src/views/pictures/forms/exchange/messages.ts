/** The parties of an exchange, and the messages between them. */
import type { Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Frame, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { ActingProgram } from '../../../acting-program.ts';
import { shorten, shortName } from '../../object-items.ts';

export interface Party {
  readonly id: string;
  /** Decides the order of the columns. A `helper` is called by the server. */
  readonly role: 'user' | 'client' | 'server' | 'helper';
  readonly lines: readonly Text[];
  readonly frame?: Frame;
  readonly key?: string | undefined;
}

export interface Message {
  readonly from: Party;
  /** A note on a party's own line has no receiver. */
  readonly to?: Party;
  /** Its parts. A line breaks between them, and inside a long caption. */
  readonly label: readonly (Text | false | undefined)[];
  readonly tone?: Tone | undefined;
  readonly isReply?: boolean;
  readonly isLost?: boolean;
  /** Whether it is left out where room is shortest. */
  readonly isDetail?: boolean;
}

/** A request with all that followed until its answer. It is drawn or left out as a whole. */
export interface RequestMessage {
  readonly at: Ms;
  /** The uid of the object that it stored. */
  readonly key?: string | undefined;
  readonly messages: readonly Message[];
  /** Whether its sender repeats it, so that all attempts are counted as one call. */
  readonly isRetried?: boolean;
}

export const caption = (phrase: Phrase, tone?: Tone): Text => text('caption', phrase, { tone });
export const value = (phrase: Phrase, tone?: Tone): Text => text('value', phrase, { tone });

export const apiServer: Party = {
  id: 'api-server',
  role: 'server',
  lines: [text('title', say('apiServer'))],
};

export const userParty = (program: string): Party => ({
  id: `user/${program}`,
  role: 'user',
  lines: [caption(say('you')), text('name', program)],
});

export function programParty({ name: file, workload }: ActingProgram): Party {
  const name = workload?.name ?? file;
  const lines = [caption(say('program')), text('name', shorten(name, 18))];
  return { id: `program/${name}`, role: 'client', lines };
}

export const machineParty = (name: string): Party => ({
  id: `machine/${name}`,
  role: 'helper',
  frame: 'machine',
  lines: [text('name', name)],
});

export const kubeletParty = (node: string, role: Party['role'] = 'client'): Party => ({
  id: `kubelet/${node}`,
  role,
  lines: [text('title', 'kubelet'), caption(node)],
});

export const podParty = (pod: Pod, role: Party['role']): Party => ({
  id: pod.metadata.uid,
  key: pod.metadata.uid,
  role,
  frame: 'pod',
  lines: [caption('Pod'), text('name', shortName(pod, 18))],
});

/** Calls that look alike are one call if they follow each other within this time. */
const burstMs = 3_000;
/** A component's call says how long it followed the one before it, from this time on. */
const pauseMs = 10_000;

const isByUser = ({ messages }: RequestMessage): boolean => messages[0]?.from.role === 'user';

/** Sorts calls by time, and counts those that look alike on the first arrow of one of them. */
export function mergeCalls(calls: readonly RequestMessage[]): RequestMessage[] {
  const merged: { call: RequestMessage; look: string; count: number; lastAt: Ms }[] = [];
  for (const call of calls.toSorted((a, b) => a.at - b.at)) {
    const look = JSON.stringify(call.messages);
    const same = merged.findLast((each) => each.look === look);
    const last = merged.at(-1);
    // A call that follows a user's request may be its effect, so it must not move before it.
    const isInBurst =
      same !== undefined &&
      call.at - same.call.at < burstMs &&
      (isByUser(call) || !merged.slice(merged.indexOf(same)).some((each) => isByUser(each.call)));
    if (same && (same === last || call.isRetried || isInBurst))
      Object.assign(same, { count: same.count + 1, lastAt: call.at });
    else merged.push({ call, look, count: 1, lastAt: call.at });
  }
  return merged.map(({ call, count }, index) => {
    const [first, ...rest] = call.messages;
    if (first === undefined) return call;
    const pause = call.at - (merged[index - 1]?.lastAt ?? call.at);
    // How long the learner took does not matter.
    const isLate = pause >= pauseMs && first.from.role === 'client' && first.to !== undefined;
    const label = [
      isLate && caption(say('later', Math.round(pause / 1_000))),
      ...first.label,
      count > 1 && caption(`×${count}`),
    ];
    return { ...call, messages: [{ ...first, label }, ...rest] };
  });
}
