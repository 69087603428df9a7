<script lang="ts">
  /** The page `#attempt=ID`: loads the running attempt of an exam. It replaces the ordinary page. */
  import { examEntries, loadExam } from '../../learning/practice/library.ts';
  import { attemptInAddress, onNavigate, navigate } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import './exam.css';
  import { messages } from './messages.ts';
  import { readAttempt } from './running.ts';
  import { Sitting } from './sitting.svelte.ts';
  import SittingPage from './SittingPage.svelte';

  let id = $state(attemptInAddress() ?? '');
  $effect(() => onNavigate(() => (id = attemptInAddress() ?? id)));
  const opening = $derived(open(id));

  async function open(exam: string): Promise<Sitting | undefined> {
    const isKnown = examEntries.some((each) => each.id === exam) && can.openSessions;
    const stored = isKnown ? readAttempt(exam) : undefined;
    const loaded = await (stored &&
      loadExam(exam, stored.seed, { paper: stored.paper, isRunning: true }));
    if (attemptInAddress() !== exam) return undefined;
    const attempt = readAttempt(exam);
    if (loaded === undefined || attempt?.seed !== loaded.seed) {
      navigate(isKnown ? `#exam=${exam}` : '#exams', { replaces: true });
      return undefined;
    }
    // The lesson panel leads back here when a task of this attempt is opened as a lesson.
    settings.isReaderFolded = false;
    return new Sitting(loaded, attempt);
  }

  /** A dropped file must not replace the task's cluster. */
  function refuseDrop(event: DragEvent): void {
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<svelte:window ondragovercapture={refuseDrop} ondropcapture={refuseDrop} />

<div class="exam-room">
  {#await opening}
    <main class="message"><h1>{messages.current.starting}</h1></main>
  {:then sitting}
    {#if sitting}{#key sitting}<SittingPage {sitting} />{/key}{/if}
  {:catch}
    <main class="message">
      <h1>{messages.current.loadFailed}</h1>
      <Button variant="strong" onclick={() => location.reload()}>{messages.current.retry}</Button>
      <a href="#exams">{messages.current.allExams}</a>
    </main>
  {/await}
</div>
