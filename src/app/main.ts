import '../worker/builtins.ts';
import './ui/theme.css';
import '../scene/scene.css';
import { mount } from 'svelte';
import App from './App.svelte';
import { missingFile } from './ui/notice.ts';
import { isAudience, isEmbedded, isHandout } from './state/role.ts';
import { settings } from './state/settings.svelte.ts';
import { speak } from './words/index.svelte.ts';
import { world } from './state/world.svelte.ts';

addEventListener('vite:preloadError', () => (world.notice = missingFile()));

// Browser tests wait for commands and advance simulated time through this (tests/e2e/clock.ts).
if (navigator.webdriver) {
  const kubarium = { world, prompts: undefined as number | undefined };
  world.onTerminal(({ prompts }) => (kubarium.prompts = prompts));
  Object.assign(globalThis, { kubarium });
}

const target = document.getElementById('app');
// public/browser-check.js takes it away where the page cannot work.
if (target === null) throw new Error('the page has no #app');
const mixesColors = CSS.supports('color', 'color-mix(in srgb, red, red)');
if (!mixesColors) void import('./older-browsers/color-mix.ts');
// The first words are in the reader's language.
void speak(settings.language).then(async () => {
  if (isAudience()) mount((await import('./present/Audience.svelte')).default, { target });
  else if (isHandout()) mount((await import('./handout/Handout.svelte')).default, { target });
  else mount(App, { target });
});

// A reader of another page did not ask for all of this one to be kept.
const worker = import.meta.env.PROD && !isEmbedded() ? navigator.serviceWorker : undefined;
// Text does not wait for its letters, nor the world for them: what is kept here is there at once.
const isLineFree = worker?.controller ? Promise.resolve() : world.reached;
void isLineFree.then(() => import('./ui/fonts.css'));

/** Real ms after the opening until all that may ever be needed is fetched, to be kept. */
const keepMs = 3_000;
void world.opened.then(() => setTimeout(() => void worker?.register('./sw.js'), keepMs));
