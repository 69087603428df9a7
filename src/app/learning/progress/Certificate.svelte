<script lang="ts">
  /** A certificate to look at, print, and save as a file that can be verified. */
  import { onMount } from 'svelte';
  import { allStepsOf, plainText } from '../../../worker/for-lessons.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import type { Certificate } from './certificate-data.ts';
  import { downloadResult } from './result-file.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { progress } from './progress.svelte.ts';
  import { messages } from '../lesson/messages.ts';

  let { certificate, onclose }: { certificate: Certificate; onclose: () => void } = $props();

  const { module, steps, reached, date } = $derived(certificate);
  const isOwn = $derived(certificate.name === undefined);
  const name = $derived((certificate.name ?? progress.name).trim());
  const text = $derived(module.words[i18n.lessonLanguage]);
  const day = $derived(
    Number.isNaN(date.getTime()) ? '' : date.toLocaleDateString(i18n.tag, { dateStyle: 'long' }),
  );

  /** Steps have no titles, so each is named by its last goal about the cluster. */
  function titleOf(id: string): string {
    const { goals = [] } = allStepsOf(module.lesson).find((step) => step.id === id) ?? {};
    const goal = goals.findLast(({ answer, history }) => !answer && !history) ?? goals[0];
    const spans = text.steps[id]?.goals[goal?.id ?? ''];
    return spans === undefined
      ? messages.current.questionsAnswered
      : lesson.fillNames(plainText(spans));
  }

  onMount(() => {
    document.documentElement.classList.add('has-certificate');
    return () => document.documentElement.classList.remove('has-certificate');
  });
</script>

<Dialog class="certificate" title={messages.current.certificate} width={780} {onclose}>
  {#snippet heading()}
    {#if isOwn}
      <input
        data-focus
        aria-label={messages.current.yourName}
        placeholder={messages.current.yourName}
        autocomplete="name"
        maxlength="80"
        bind:value={progress.name}
      />
      <Button onclick={() => void downloadResult(progress.name)}>
        {messages.current.saveFile}
      </Button>
    {/if}
    <Button variant="strong" onclick={() => print()}>{messages.current.print}</Button>
  {/snippet}
  <article>
    <p class="brand">
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path
          d="M2 13q3-2.2 6.7 0t6.7 0 6.6 0v2.5a5.5 5.5 0 0 1-5.5 5.5h-9A5.5 5.5 0 0 1 2 15.500z"
        />
        <rect x="1.5" y="3" width="21" height="18" rx="6" />
        <rect x="6" y="7.5" width="12" height="6" rx="3" />
      </svg>{i18n.current.appName}
    </p>
    <h2>{messages.current.certificate}</h2>
    <p class="name">{name}</p>
    <p class="quiet">
      {reached.length === steps.length
        ? messages.current.hasCompleted
        : messages.current.hasWorkedOn}
    </p>
    <p class="title">{text.title}</p>
    <ol>
      {#each steps.filter((id) => reached.includes(id)) as id (id)}
        <li><Icon name="tick" />{titleOf(id)}</li>
      {/each}
    </ol>
    <footer role="none">
      <span>{messages.current.stepsOf(reached.length, steps.length)}</span><span>{day}</span>
    </footer>
  </article>
  <p class="about">
    {isOwn ? messages.current.certificateAbout : messages.current.certificateReplayed}
  </p>
</Dialog>

<style>
  input {
    flex: 1 1 140px;
    height: 28px;
    min-width: 0;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 8px;
    background: var(--screen);
    font-size: 16px;
  }
  input::placeholder {
    color: var(--quiet);
    opacity: 1;
  }
  /* Paper has the same colours in both themes. */
  article {
    display: grid;
    justify-items: center;
    padding: clamp(28px, 6vw, 48px) clamp(24px, 7vw, 64px) 32px;
    border-radius: 6px;
    outline: 3px double #8fa3ab;
    outline-offset: -14px;
    background: #fdfcf7;
    color: #16262f;
    font-size: 14px;
    text-align: center;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 16px;
    font-weight: 680;
  }
  .brand svg {
    width: 28px;
    fill: none;
    stroke: #16262f;
    stroke-width: 1.4;
  }
  .brand path {
    fill: #bfdde8;
    stroke: none;
  }
  h2 {
    margin: 20px 0 18px;
    color: #a3195b;
    font-size: 14px;
    font-weight: 650;
    letter-spacing: 0.22em;
    text-transform: uppercase;
  }
  .name {
    min-width: 60%;
    min-height: 1.45em;
    margin-bottom: 12px;
    border-bottom: 1px solid #8fa3ab;
    font-size: clamp(24px, 5vw, 36px);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.4;
  }
  .quiet,
  footer {
    color: #4c6370;
  }
  .title {
    margin-top: 4px;
    font-size: clamp(17px, 3vw, 22px);
    font-weight: 620;
    line-height: 1.35;
    text-wrap: balance;
  }
  ol {
    display: grid;
    gap: 4px;
    margin: 22px 0 26px;
    padding: 0;
    list-style: none;
    text-align: left;
  }
  li {
    display: flex;
    gap: 8px;
  }
  li :global(svg) {
    flex: none;
    width: 16px;
    height: 1lh;
    fill: none;
    stroke: #00704e;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 16px;
    width: 100%;
    padding-top: 10px;
    border-top: 1px solid #d5d8d0;
  }
  .about {
    margin: 10px 4px 0;
    color: var(--quiet);
  }
  @media print {
    :global(.has-certificate body > :not(.certificate)),
    :global(.has-certificate dialog.certificate > header),
    :global(.certificate::backdrop),
    .about {
      display: none;
    }
    :global(html.has-certificate),
    :global(html.has-certificate body) {
      height: auto;
      background: #fff;
      color-scheme: light;
      overflow: visible;
    }
    :global(.has-certificate dialog.certificate[open]) {
      position: absolute;
      inset: 0 0 auto;
      width: auto;
      max-height: none;
      margin: 0;
      padding: 0;
      border: 0;
      background: none;
    }
    article {
      background: none;
    }
  }
</style>
