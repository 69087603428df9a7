import '../worker/builtins.ts';
import './ui/theme.css';
import '../scene/scene.css';
import { mount } from 'svelte';
import App from './App.svelte';
import { watchPageErrors } from './session/bug-report.ts';
import { missingFileNotice } from './ui/notice.ts';
import {
  isAudience,
  isBoard,
  isClassroom,
  isEmbedded,
  isFigure,
  isGuest,
  isHandout,
  isReview,
} from './state/page-mode.ts';
import { settings } from './state/settings.svelte.ts';
import { setLanguage } from './locales/i18n.svelte.ts';
import { watchProblems } from './storage/problems.ts';
import { world } from './state/world.svelte.ts';
import { showNotice } from './ui/notices.svelte.ts';

addEventListener('vite:preloadError', () => showNotice(missingFileNotice()));
watchPageErrors(world);

// Browser tests wait for commands and advance simulated time through this (tests/e2e/clock.ts).
if (navigator.webdriver) {
  const kubarium = { world, prompts: undefined as number | undefined };
  world.onTerminal(({ prompts }) => (kubarium.prompts = prompts));
  Object.assign(globalThis, { kubarium });
}

const target = document.getElementById('app');
// public/browser-check.js removes the element in unsupported browsers.
if (target === null) throw new Error('the page has no #app');
const mixesColors = CSS.supports('color', 'color-mix(in srgb, red, red)');
if (!mixesColors) void import('./older-browsers/color-mix.ts');
// Load the language first, so that the first render is already translated.
void setLanguage(settings.language).then(async () => {
  if (isAudience()) mount((await import('./teaching/present/Audience.svelte')).default, { target });
  else if (isHandout())
    mount((await import('./teaching/handout/Handout.svelte')).default, { target });
  else if (isFigure())
    mount((await import('./teaching/figure/FigurePage.svelte')).default, { target });
  else if (!isBoard()) mount(App, { target });
  if (isClassroom()) await (await import('./teaching/classroom/start.ts')).default(target);
});

function openPack(): void {
  const { hash, search } = location;
  if (/^(#pack=|\?(.*&)?pack=)/.test(hash || search))
    void import('./learning/packs/open-pack.ts').then(({ openPackInAddress }) =>
      openPackInAddress(hash),
    );
}
openPack();
addEventListener('hashchange', () => location.hash && openPack());

const loadUpkeep = () => import('./page/stored-work/upkeep.ts');
void world.worked.then(loadUpkeep).then(({ startUpkeep }) => startUpkeep());
watchProblems(
  (problem) => void world.opened.then(loadUpkeep).then(({ showProblem }) => showProblem(problem)),
);

// An embedded page installs no service worker: its visitors did not ask to cache the app.
const worker =
  import.meta.env.PROD && !isEmbedded() && !isFigure() ? navigator.serviceWorker : undefined;
// Load the fonts after the director, unless they are cached. Nothing waits for them.
const canLoadFonts = worker?.controller ? Promise.resolve() : world.connected;
void canLoadFonts.then(() => import('./ui/fonts.css'));

/**
 * Starts the service worker, which caches everything for offline use. That takes much CPU time, so
 * it waits until the cluster has not changed for three seconds, but at most for a minute.
 */
function cacheWhenQuiet(checks = 20, seen = -1): void {
  const { version } = world;
  if (version === seen || checks === 0) void worker?.register('./sw.js');
  else setTimeout(cacheWhenQuiet, 3_000, checks - 1, version);
}
void world.opened.then(() => setTimeout(cacheWhenQuiet, 3_000));

function checkRelease(): void {
  if (worker?.controller && !isGuest() && !isReview())
    void import('./updates/reload-offer.svelte.ts').then((offer) => offer.offerNewerRelease());
}
void world.opened.then(() => {
  checkRelease();
  worker?.addEventListener('controllerchange', checkRelease);
});
