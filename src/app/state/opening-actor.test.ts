/** Openings that overtake each other, in the real machine. The test ends each of their waits. */
import { describe, expect, it } from 'vitest';
import { createActor } from 'xstate';
import { lifecycleMachine } from './lifecycle-machine.ts';
import { wait } from './opening-actor.ts';

const waits = ['lesson', 'director', 'differences', 'first update', 'inputs'];
const refusal = { error: 'damaged', detail: '' };
const flush = () => new Promise((resolve) => setImmediate(resolve));

class Page {
  readonly actor = createActor(lifecycleMachine).start();
  readonly log = [];
  readonly outcomes = {};
  /** The latest wait of each opening. */
  readonly waiting = {};
  slot = 'own';

  constructor(hasStarted = true) {
    this.actor.send({ type: 'identify', session: { lessonId: 'own' } });
    if (hasStarted) this.actor.send({ type: 'start' });
  }

  get state() {
    const { context, value } = this.actor.getSnapshot();
    const { inputs, request } = value;
    return {
      session: context.session.lessonId,
      slot: this.slot,
      saves: !context.previous,
      inputs,
      request,
    };
  }

  open(name) {
    const pause = (at) =>
      wait(new Promise((resolve, reject) => (this.waiting[name] = { at, resolve, reject })));
    const show = (requestId) => {
      this.slot = name;
      this.actor.send({ type: 'holdInputs' });
      this.actor.send({ type: 'expect', session: { lessonId: name, requestId } });
    };
    const opening = {
      *ask({ requestId }) {
        show(requestId);
        return (yield* pause('lesson')) ?? (yield* pause('director'));
      },
      *takeOver() {
        for (const at of waits.slice(2)) yield* pause(at);
      },
      finish: () => this.log.push(`${name} opened, inputs ${this.state.inputs}`),
      restore: ({ slot }) => (this.slot = slot),
      resolve: (problem) => (this.outcomes[name] ??= problem ? 'refused' : 'resolved'),
      reject: (error) => (this.outcomes[name] ??= error),
    };
    this.actor.send({ type: 'open', opening, slot: this.slot });
    return flush();
  }

  /** Ends an opening's waits up to the given one, or all of them. */
  async advance(name, until?) {
    for (let turn = 0; turn < waits.length && this.waiting[name].at !== until; turn++) {
      this.waiting[name].resolve();
      await flush();
    }
  }

  async refuse(name) {
    await this.advance(name, 'director');
    this.waiting[name].resolve(refusal);
    await flush();
  }
}

const openAt = (name) => ({
  session: name,
  slot: name,
  saves: true,
  inputs: 'sent',
  request: 'idle',
});
const askingFor = (name) => ({ ...openAt(name), saves: false, inputs: 'held', request: 'running' });

describe.each(waits)('an opening that is overtaken while it waits for the %s', (at) => {
  async function overtake() {
    const page = new Page();
    await page.open('a');
    await page.advance('a', at);
    await page.open('b');
    return page;
  }

  it('never continues if the newer one succeeds', async () => {
    const page = await overtake();
    await page.advance('a');
    expect([page.waiting.a.at, page.state]).toEqual([at, askingFor('b')]);
    await page.advance('b');
    expect(page.state).toEqual(openAt('b'));
    expect(page.log).toEqual(['b opened, inputs sent']);
    expect(page.outcomes).toEqual({ a: 'resolved', b: 'resolved' });
  });

  it('opens once if the newer one is refused, and ignores its first answer', async () => {
    const page = await overtake();
    const first = page.waiting.a;
    await page.refuse('b');
    first.resolve(refusal);
    await flush();
    expect([page.state, page.outcomes]).toEqual([askingFor('a'), { b: 'refused' }]);
    await page.advance('a');
    expect([page.state, page.outcomes.a]).toEqual([openAt('a'), 'resolved']);
    expect(page.log).toEqual(['a opened, inputs sent']);
    expect(page.actor.getSnapshot().context.session.requestId).toBe(3);
  });

  it('leaves the last accepted session in its own slot if both are refused', async () => {
    const page = await overtake();
    await page.refuse('b');
    await page.refuse('a');
    expect(page.state).toEqual(openAt(['lesson', 'director'].includes(at) ? 'own' : 'a'));
    expect([page.log, page.outcomes]).toEqual([[], { a: 'refused', b: 'refused' }]);
  });

  it('does not end the newer one by an error', async () => {
    const page = await overtake();
    page.waiting.a.reject('broken');
    await flush();
    expect(page.state).toEqual(askingFor('b'));
  });
});

it('refusals go back through all overtaken openings, also one that had not begun', async () => {
  const page = new Page();
  await Promise.all([page.open('a'), page.open('b')]);
  await page.open('c');
  await page.refuse('c');
  expect(page.state).toEqual(askingFor('b'));
  await page.refuse('b');
  await page.advance('a');
  expect(page.state).toEqual(openAt('a'));
});

it('a finished opening is not repeated, since it may have new work', async () => {
  const page = new Page();
  await page.open('a');
  await page.advance('a');
  await page.open('b');
  await page.refuse('b');
  expect(page.state).toEqual(openAt('a'));
});

it('a starting page holds the inputs until a session has opened', async () => {
  const page = new Page(false);
  await page.open('a');
  await page.refuse('a');
  expect(page.state.inputs).toBe('held');
  await page.open('b');
  page.actor.send({ type: 'start' });
  expect(page.state).toEqual(askingFor('b'));
});

it('after an error, nothing is saved until another session opens', async () => {
  const page = new Page();
  await page.open('a');
  page.waiting.a.reject('broken');
  await flush();
  expect([page.outcomes.a, page.state.saves]).toEqual(['broken', false]);
  await page.open('b');
  await page.advance('b');
  expect(page.state).toEqual(openAt('b'));
});
