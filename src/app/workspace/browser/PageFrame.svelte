<script lang="ts">
  /**
   * Shows a loaded page in a frame without scripts, forms, pop-ups or network access. The frame
   * shares this page's origin only so that its links and forms can be handled from here.
   */
  import { onDestroy } from 'svelte';
  import type { FormRequest } from '../../../lib/web/html-form.ts';
  import type { PageView } from '../../../worker/protocol.ts';
  import { linkForKey, requestOf, restoreFields, saveFields } from './forms.ts';
  import { linkNumber, sandboxPage } from './sandboxed-page.ts';
  import { messages } from './messages.ts';
  import { announcer } from '../../ui/announcer.ts';

  let {
    page,
    onvisit,
    onsubmit,
  }: {
    page: PageView;
    onvisit: (url: string) => void;
    onsubmit: (request: FormRequest) => void;
  } = $props();

  let frame: HTMLIFrameElement;
  const sandboxed = $derived(sandboxPage(page));
  /** The page's document. Its fields can still be read after the frame has left it. */
  let shown: { readonly document: Document; readonly key: string } | undefined;

  const title = $derived(sandboxed.title || messages.current.page);
  $effect(() => announcer.say(title, 'output'));

  const saveTyped = (): void => shown && saveFields(shown.document, shown.key);
  onDestroy(saveTyped);

  function follow(address: string): boolean {
    const to = sandboxed.links[linkNumber(address) ?? -1];
    if (typeof to === 'string') onvisit(to);
    else if (to !== undefined && shown !== undefined) {
      const request = requestOf(shown.document, address, to);
      if (request !== undefined) onsubmit(request);
    }
    return to !== undefined;
  }

  /** Scrolls only the frame. The browser's default would also scroll the page around it. */
  function scrollTo({ documentElement: root, defaultView }: Document, place: string): void {
    const target = place === '' ? root : root.querySelector(`[id="${CSS.escape(place)}"]`);
    if (target === null) return;
    defaultView?.scrollTo(0, target.getBoundingClientRect().top + defaultView.scrollY);
  }

  function listen(): void {
    const inside = frame.contentDocument;
    if (inside === null) return;
    saveTyped();
    // Safari fires no listeners in a frame without scripts, so the link has already navigated.
    if (follow(inside.URL)) return void (frame.srcdoc = sandboxed.html);
    shown = { document: inside, key: `${page.at} ${page.url}` };
    restoreFields(inside, shown.key);
    inside.addEventListener('keydown', (event) => {
      if (follow(linkForKey(event) ?? '')) event.preventDefault();
    });
    inside.addEventListener('click', (event) => {
      const address = (event.target as Element).closest('[href]')?.getAttribute('href') ?? '';
      const [, place] = /^about:srcdoc#(.*)$/.exec(address) ?? [];
      if (place !== undefined) scrollTo(inside, place);
      if (place !== undefined || follow(address)) event.preventDefault();
    });
  }
</script>

<iframe
  bind:this={frame}
  {title}
  class:themed={sandboxed.hasDarkTheme}
  sandbox="allow-same-origin"
  referrerpolicy="no-referrer"
  srcdoc={sandboxed.html}
  onload={listen}
></iframe>
{#if sandboxed.hasScripts}<p class="note">{messages.current.noScripts}</p>{/if}

<style>
  iframe {
    flex: 1;
    width: 100%;
    min-height: 0;
    border: 0;
    background: #fff;
    color-scheme: light;
  }
  .themed {
    background: none;
    color-scheme: inherit;
  }
  .note {
    flex: none;
    margin: 0;
    padding: 3px 14px;
    background: var(--paper);
    color: var(--quiet);
    font-size: var(--type-small);
  }
</style>
