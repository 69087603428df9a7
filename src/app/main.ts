import '../worker/builtins.ts';
import './ui/theme.css';
import '../scene/scene.css';
import { mount } from 'svelte';
import App from './App.svelte';
import { preloadText } from './page/preload-text.ts';
import { exposeTestHooks } from './page/test-hooks.ts';
import { openingRoute, currentRoute, onNavigate } from './route/address.ts';
import { can } from './route/capabilities.ts';
import { pageOptions } from './route/page-options.ts';
import { refreshBugAddress } from './session/bug-address.svelte.ts';
import { watchPageErrors } from './state/sharing/bug-report.ts';
import { downloadFirst } from './ui/download-order.ts';
import { lifecycle } from './state/lifecycle.svelte.ts';
import { followAddress } from './state/navigation.svelte.ts';
import { saver } from './state/sessions/saver.ts';
import { missingFileNotice } from './ui/notice.ts';
import { settings } from './state/settings.svelte.ts';
import { setLanguage } from './locales/i18n.svelte.ts';
import { watchProblems } from './storage/problems.ts';
import { world } from './state/world.svelte.ts';
import { watchPresses } from './ui/press-feedback.ts';
import { showNotice } from './ui/notices.svelte.ts';
import { makeOfflineCopy } from './updates/offline-copy.ts';

addEventListener('vite:preloadError', () => showNotice(missingFileNotice()));
watchPageErrors(world);
if (can.interact && navigator.onLine) void lifecycle.started.then(refreshBugAddress);
watchPresses();

if (navigator.webdriver) exposeTestHooks();

const target = document.getElementById('app');
// public/browser-check.js removes the element in unsupported browsers.
if (target === null) throw new Error('the page has no #app');
const mixesColors = CSS.supports('color', 'color-mix(in srgb, red, red)');
if (!mixesColors) void import('./older-browsers/color-mix.ts');
const worker = import.meta.env.PROD && can.cacheOffline ? navigator.serviceWorker : undefined;
if (can.openSessions && openingRoute.is === 'lesson') {
  const text = preloadText(openingRoute.id);
  if (!worker?.controller) downloadFirst(text);
}
// Load the language first, so that the first render is already translated.
void setLanguage(settings.language).then(async () => {
  if (pageOptions.kind === 'audience')
    mount((await import('./teaching/present/AudiencePage.svelte')).default, { target });
  else if (pageOptions.kind === 'handout')
    mount((await import('./teaching/handout/Handout.svelte')).default, { target });
  else if (pageOptions.kind === 'figure')
    mount((await import('./teaching/figure/FigurePage.svelte')).default, { target });
  else if (pageOptions.kind === 'workspace') mount(App, { target });
  if (pageOptions.kind === 'board' || can.joinClass)
    await (await import('./teaching/classroom/start.ts')).default(target);
});

const loadPacks = () => import('./learning/packs/open-pack.ts');
function openLinkedPack(): void {
  const route = currentRoute();
  if (route.is === 'pack') void loadPacks().then((packs) => packs.openPackLink(route.fragment));
}
if (pageOptions.pack !== undefined && openingRoute.is === 'sandbox')
  void loadPacks().then((packs) => packs.openPublishedPack());
openLinkedPack();
onNavigate(openLinkedPack);
onNavigate(() => void followAddress());

const loadUpkeep = () => import('./page/stored-work/upkeep.ts');
void saver.worked.then(loadUpkeep).then(({ startUpkeep }) => startUpkeep());
watchProblems(
  (problem) =>
    void lifecycle.started.then(loadUpkeep).then(({ showProblem }) => showProblem(problem)),
);

// Load the fonts after the director, unless they are cached, or would then move a lesson's text.
const canLoadFonts =
  worker?.controller || (can.openSessions && openingRoute.is === 'lesson')
    ? Promise.resolve()
    : Promise.race([world.connected, lifecycle.until(() => lifecycle.isSettingUp)]);
void canLoadFonts.then(() => import('./ui/fonts.css'));

/**
 * Starts the service worker, which caches everything for offline use. That takes much CPU time, so
 * it waits until the cluster has not changed for three seconds, but at most for a minute.
 */
function cacheWhenQuiet(checks = 20, seen = -1): void {
  const { version } = world;
  if (worker === undefined) return;
  if (version === seen || checks === 0) void makeOfflineCopy(worker);
  else setTimeout(cacheWhenQuiet, 3_000, checks - 1, version);
}
void lifecycle.started.then(() => setTimeout(cacheWhenQuiet, 3_000));

function checkRelease(): void {
  if (worker?.controller && can.save)
    void import('./updates/reload-offer.svelte.ts').then((offer) => offer.offerNewerRelease());
}
void lifecycle.started.then(() => {
  checkRelease();
  worker?.addEventListener('controllerchange', checkRelease);
});
