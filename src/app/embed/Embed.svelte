<script lang="ts">
  /**
   * In a frame of another page: without the bar, since that page decides on language and colours; and with
   * an ear for it. Only the page right around is heard and told, and only of the origin that the address
   * names (`?embed=https://school.example`), when it names one.
   */
  import type { Action } from '../state/actions.ts';
  import Icon from '../ui/Icon.svelte';
  import { fetchLesson } from '../lesson/fetch-lesson.ts';
  import { closeCatalogue } from '../lesson/place.svelte.ts';
  import { addressOfLesson } from '../session/address.ts';
  import { settings } from '../state/settings.svelte.ts';
  import { words } from '../words/index.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import { askedIn, type Asked, progressOf } from './messages.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  const partner = new URLSearchParams(location.search).get('embed') || '*';

  function tell(what: string, more: object = {}): void {
    if (parent !== window) parent.postMessage({ kubarium: what, ...more }, partner);
  }

  const progress = $derived(progressOf(world.lesson));
  const told = $derived(JSON.stringify(progress));
  let isReady = $state(false);
  let wasFinished = false;
  let reached: ReadonlySet<string> = new Set();

  void world.opened.then(() => {
    tell('ready', { language: settings.language, theme: settings.theme });
    isReady = true;
  });

  $effect(() => {
    if (!isReady) return;
    const { lesson, step, goals, ...rest } = JSON.parse(told) as typeof progress;
    const here = goals.map((goal) => `${lesson}/${step}/${goal}`);
    for (const [index, key] of here.entries()) {
      if (!reached.has(key)) tell('goal', { lesson, step, goal: goals[index] });
    }
    reached = new Set(here);
    tell('state', { lesson, step, goals, ...rest });
    if (rest.isFinished && !wasFinished) tell('finished', { lesson });
    wasFinished = rest.isFinished;
  });

  async function onMessage({ source, origin, data }: MessageEvent): Promise<void> {
    if (source !== parent || parent === window) return;
    if (partner !== '*' && origin !== partner) return;
    const asked = askedIn(data);
    if (asked === undefined) return;
    const { id } = data as { readonly id?: unknown };
    const why = 'why' in asked ? asked.why : await handleCommand(asked);
    if (why === undefined) tell('done', { id });
    else tell('refused', { id, why });
  }

  /** @returns why not. */
  async function handleCommand(asked: Asked): Promise<string | undefined> {
    await world.opened;
    switch (asked.do) {
      case 'open':
        if ((await fetchLesson(asked.lesson)) === undefined) {
          return `there is no lesson "${asked.lesson.slice(0, 60)}"`;
        }
        await world.openLesson(asked.lesson, asked.isAnew);
        closeCatalogue();
        return undefined;
      case 'run':
        onact({ id: 'embed', text: asked.command, command: asked.command });
        return undefined;
      case 'look':
        settings.language = asked.language ?? settings.language;
        settings.theme = asked.theme ?? settings.theme;
        return undefined;
      case 'state':
        tell('state', JSON.parse(told) as object);
    }
    return undefined;
  }

  const ownWindow = $derived(words.language === 'zh' ? '在新窗口中打开' : 'Open in a new window');
  /** The same lesson with all the room that there is. */
  const whole = $derived.by(() => {
    const asked = new URLSearchParams({ lang: settings.language, theme: settings.theme });
    const page = `${location.pathname}?${asked.toString()}`;
    return world.lessonId === undefined
      ? page
      : page + new URL(addressOfLesson(world.lessonId), location.href).hash;
  });
</script>

<svelte:window onmessage={(event) => void onMessage(event)} />

<a class="button" href={whole} target="_blank" rel="noopener" title={ownWindow}
  ><Icon name="fit" /><span class="unseen">{ownWindow}</span></a
>

<style>
  :global(.page .head:has(.bar)) {
    display: none;
  }
  /* This link lies over the corner of the large editor. */
  :global(.page.covered .editor.large .row) {
    padding-right: 40px;
  }
  a {
    position: fixed;
    top: 6px;
    right: 6px;
    color: var(--quiet);
    z-index: 6;
  }
</style>
