import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { lifecycleMachine } from './lifecycle-machine.ts';
import { wait } from './opening-actor.ts';

const session = (owner = 'learner') => ({ lessonId: undefined, owner, isNew: false });
const update = (type, views, isBehind = false) => ({ type, position: { views, isBehind } });
const events = {
  open: { type: 'expect', session: session() },
  link: { type: 'expect', session: session('foreign') },
  reopen: { type: 'expect', session: session(), resumption: { snapshot: undefined } },
  request: { type: 'open', opening: { ask: () => wait(new Promise(() => undefined)) } },
  crash: { type: 'crash', crash: { message: 'broken' } },
  first: update('reset', 'current'),
  present: update('update', 'current'),
  behind: update('update', 'current', true),
  kept: update('update', 'kept', true),
  seeking: update('update', 'outdated'),
};

function play(names: string) {
  const actor = createActor(lifecycleMachine).start();
  for (const name of names.split(' ')) actor.send(events[name] ?? { type: name });
  return actor.getSnapshot();
}

const leafOf = (value) => (typeof value === 'string' ? value : leafOf(Object.values(value)[0]));

it.each([
  ['first', 'live'],
  ['open present', 'waiting'],
  ['open first', 'live'],
  ['reopen first behind', 'takingOver'],
  ['reopen first behind finish', 'past'],
  ['reopen drag first finish', 'live'],
  ['reopen open first', 'live'],
  ['open reopen first', 'takingOver'],
  ['first behind open refuse', 'past'],
  ['first drag kept behind', 'scrubbing'],
  ['first drag kept release', 'catchingUp'],
  ['first drag kept release behind', 'past'],
  ['first drag open first', 'live'],
  ['first seeking', 'replaying'],
  ['first repeatInputs seeking first compare present showComparison', 'comparison'],
  ['first compare behind closeComparison', 'past'],
  ['first compare open first', 'live'],
  ['first drag crash release first', 'failed'],
  ['first crash open first', 'live'],
])('after "%s" the session is in the state %s', (names, expected) => {
  expect(leafOf(play(names).value.session)).toBe(expected);
});

it.each([
  ['link first open', { shownOwner: 'foreign', session: { owner: 'learner' } }],
  ['link first open first', { shownOwner: 'learner' }],
  ['first request link refuse', { shownOwner: 'learner', session: { owner: 'learner' } }],
  ['reopen crash', { resumption: undefined, crash: { message: 'broken' } }],
  ['first crash open', { crash: undefined }],
])('after "%s" the context has %j', (names, expected) => {
  expect(play(names).context).toMatchObject(expected);
});
