<script lang="ts">
  /**
   * Shows a loaded page in a frame without scripts, forms, pop-ups or network access. The frame
   * shares this page's origin only so that clicks on its links can be handled from here.
   */
  import type { PageView } from '../../worker/protocol.ts';
  import { linkNumber, sandboxPage } from './sandboxed-page.ts';
  import { messages } from './words/index.ts';

  let { page, onvisit }: { page: PageView; onvisit: (url: string) => void } = $props();

  let frame: HTMLIFrameElement;
  const sandboxed = $derived(sandboxPage(page));

  function follow(address: string): boolean {
    const to = sandboxed.links[linkNumber(address) ?? -1];
    if (to !== undefined) onvisit(to);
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
    // Safari fires no listeners in a frame without scripts, so the link has already navigated.
    if (inside !== null && follow(inside.URL)) frame.srcdoc = sandboxed.html;
    inside?.addEventListener('click', (event) => {
      const address = (event.target as Element).closest('[href]')?.getAttribute('href') ?? '';
      const [, place] = /^about:srcdoc#(.*)$/.exec(address) ?? [];
      if (place !== undefined) scrollTo(inside, place);
      if (place !== undefined || follow(address)) event.preventDefault();
    });
  }
</script>

<iframe
  bind:this={frame}
  title={sandboxed.title || messages.current.page}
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
  .note {
    flex: none;
    margin: 0;
    padding: 3px 14px;
    background: var(--paper);
    color: var(--quiet);
    font-size: var(--type-small);
  }
</style>
