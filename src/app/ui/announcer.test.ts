import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Announcer } from './announcer.ts';

let announcer: Announcer;
let said: string[];
beforeEach(() => {
  vi.useFakeTimers();
  said = [];
  announcer = new Announcer();
  announcer.write = (text) => said.push(text);
});
afterEach(() => void vi.useRealTimers());

test('texts that arrive together are one announcement, with the output first', () => {
  announcer.say('Next: press F9.', 'key');
  announcer.say(() => '\nStep complete\n');
  announcer.say('pod/web   created', 'output');
  vi.runAllTimers();
  expect(said).toEqual(['pod/web created. Step complete. Next: press F9.']);
});

test('narration waits for the speech, and only its newest sentence is read', () => {
  announcer.sayNow('word '.repeat(40));
  announcer.sayWhenIdle('scheduled');
  vi.advanceTimersByTime(3000);
  announcer.sayWhenIdle('started');
  vi.runAllTimers();
  expect(said.slice(1)).toEqual(['started']);
});

test('narration is dropped when something else is said', () => {
  announcer.say('Step complete');
  announcer.sayWhenIdle('started');
  vi.runAllTimers();
  expect(said).toEqual(['Step complete.']);
});

test('narration does not wait for speech that a key has stopped', () => {
  announcer.sayNow('word '.repeat(40));
  announcer.interrupt();
  announcer.sayWhenIdle('started');
  vi.advanceTimersByTime(1000);
  expect(said.at(-1)).toBe('started');
});
