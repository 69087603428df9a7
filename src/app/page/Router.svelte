<script lang="ts">
  /** Sets the document's title, and loads the catalogue on demand. */
  import type { LessonModule } from '../../worker/protocol.ts';
  import { fetchLesson } from '../learning/library/fetch-lesson.ts';
  import { closeCatalogue, navigation } from '../state/navigation.svelte.ts';
  import { i18n } from '../locales/i18n.svelte.ts';
  import { world } from '../state/world.svelte.ts';

  let open = $state.raw<LessonModule | undefined>();
  /**
   * The element to focus when the catalogue closes. A link moves the focus before it has loaded.
   */
  let opener: EventTarget | null = null;
  const restoreFocus = (): void => (opener as HTMLElement | null)?.focus?.({ preventScroll: true });

  $effect(() => {
    const id = world.lessonId;
    open = undefined;
    if (id === undefined) return;
    void fetchLesson(id).then((found) => id === world.lessonId && (open = found));
  });
  $effect(() => {
    // The catalogue sets its own title.
    if (navigation.page !== undefined) return;
    const title = open?.words[i18n.lessonLanguage].title;
    document.title = (title === undefined ? '' : `${title} · `) + i18n.current.appName;
  });

  /** F9 must not advance a lesson that the catalogue covers. */
  function guard(event: KeyboardEvent): void {
    if (navigation.page !== undefined && event.key === 'F9') event.stopImmediatePropagation();
  }
</script>

<svelte:window
  onkeydowncapture={guard}
  onfocusin={({ target }) => navigation.page ?? (opener = target)}
/>

{#if navigation.page !== undefined}
  {#await import('./Pages.svelte').catch(closeCatalogue) then loaded}
    {#if loaded}<loaded.default onclosed={restoreFocus} />{/if}
  {/await}
{/if}
