<script lang="ts">
  /** A lesson, challenge, demo or sandbox in a list. All of it is one link; its prerequisites are others. */
  import type { CatalogueEntry } from '../../../worker/protocol.ts';
  import { addressOfHandout, addressOfLesson } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Badges from './Badges.svelte';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Highlighted from './Highlighted.svelte';
  import type { QueryWord } from './match.ts';
  import Matches from './Matches.svelte';
  import { newStepsOf, statusOf } from './path.ts';
  import Prerequisites from './Prerequisites.svelte';
  import type { Match } from './search.ts';
  import { learner, linkTarget, play } from './state.svelte.ts';
  import { messages } from './messages.ts';

  interface Props {
    entry: CatalogueEntry;
    /** A lesson's place in its course. */
    number?: number | undefined;
    /** Marks the lesson to continue with. */
    isNext?: boolean;
    /** A small line above the title, such as a demo's course. */
    overline?: string;
    query?: readonly QueryWord[];
    matches?: readonly Match[];
    onopen?: (() => void) | undefined;
  }

  let {
    entry,
    number,
    isNext = false,
    overline,
    query = [],
    matches = [],
    onopen,
  }: Props = $props();

  const ICONS = {
    lesson: 'book',
    challenge: 'bolt',
    demo: 'present',
    sandbox: 'play',
    task: 'bolt',
    assignment: 'book',
  } as const;

  const status = $derived(statusOf(entry, learner));
  const newSteps = $derived(newStepsOf(status));
  const title = $derived(entry.title[i18n.lessonLanguage]);
</script>

<li class={['entry', entry.kind, status.is, { next: isNext }]}>
  <span class="sign number" aria-hidden="true">
    {#if status.is === 'finished'}<Icon name="tick" />
    {:else if number === undefined}<Icon name={ICONS[entry.kind]} />
    {:else}{number}{/if}
  </span>
  <div class="what">
    {#if overline}<p class="overline">{overline}</p>{/if}
    <div class="line">
      <a
        class="title"
        href={addressOfLesson(entry.id)}
        target={linkTarget()}
        aria-current={entry.id === learner.open || undefined}
        onclick={onopen}
      >
        <Highlighted text={title} {query} />
      </a>
      {#if status.is === 'finished'}
        <span class="status done">
          {entry.kind === 'challenge' ? messages.current.solved : messages.current.finished}
        </span>
        {#if newSteps > 0}<span class="status pill">
            {messages.current.newSteps(newSteps)}
          </span>{/if}
      {:else if status.is === 'started'}
        <span class="status">
          {status.stepsDone > 0
            ? messages.current.stepsDone(status.stepsDone, status.steps)
            : messages.current.inProgress}
        </span>
      {/if}
    </div>
    <p class="about" class:short={entry.kind === 'challenge' && query.length === 0}>
      <Highlighted text={entry.about[i18n.lessonLanguage]} {query} />
    </p>
    {#if matches.length > 0}<Matches {matches} {query} />{/if}
    <div class="facts">
      <Badges {entry} {query} />
      <Prerequisites ids={entry.requires} />
      {#if entry.kind === 'demo' && can.leaveCluster}
        <a
          class="handout"
          href={addressOfHandout(entry.id, i18n.language)}
          target="_blank"
          rel="noopener"
          aria-label="{messages.current.handout}: {title}"
        >
          <CatalogueIcon name="print" />{messages.current.handout}
        </a>
      {/if}
      {#if status.is === 'finished' && can.leaveCluster}
        <button
          aria-label="{messages.current.startAgain}: {title}"
          onclick={() => void play(entry.id)}
        >
          <Icon name="undo" />{messages.current.startAgain}
        </button>
      {/if}
    </div>
  </div>
</li>

<style>
  .entry {
    position: relative;
    display: grid;
    grid-template-columns: 28px minmax(0, 1fr);
    gap: 14px;
    padding: 12px;
    border-radius: 12px;
    transition: background 150ms var(--ease);
  }
  .entry:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  .entry.next {
    background: color-mix(in srgb, var(--accent) 7%, transparent);
  }
  .sign {
    position: relative;
    display: grid;
    place-items: center;
    height: 28px;
    border: 1.5px solid var(--rim);
    border-radius: 50%;
    background: var(--paper);
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 620;
    line-height: 1;
  }
  .entry:not(.lesson) .sign {
    border-radius: 8px;
  }
  .started .sign,
  .next .sign {
    border-color: var(--accent);
    color: var(--accent);
  }
  .next .sign {
    background: var(--accent);
    color: var(--on-accent);
  }
  .finished .sign {
    border-color: var(--ready);
    background: var(--ready);
    color: var(--paper);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 10px;
    padding-top: 2px;
  }
  .title {
    color: inherit;
    font-size: 16px;
    font-weight: 620;
    letter-spacing: -0.006em;
    text-decoration: none;
  }
  .title::after {
    content: '';
    position: absolute;
    inset: 0;
    border-radius: 12px;
  }
  .title:focus-visible {
    outline: none;
  }
  .title:focus-visible::after {
    outline: 2px solid var(--accent);
  }
  .status {
    color: var(--accent);
    font-size: var(--type-small);
    font-weight: 600;
    white-space: nowrap;
  }
  .done {
    color: var(--ready);
  }
  .pill {
    padding: 0 8px;
    border: 1px solid;
    border-radius: 10px;
  }
  .about {
    color: var(--quiet);
    font-size: 14px;
    text-wrap: pretty;
  }
  .short {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    margin-top: 4px;
    line-height: 24px;
  }
  .overline {
    color: var(--quiet);
    font-size: var(--type-small);
    font-weight: 600;
  }
  button,
  .handout {
    text-decoration: none;
    position: relative;
    display: inline-flex;
    align-items: center;
    gap: 5px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  button:hover,
  .handout:hover {
    color: var(--accent);
    text-decoration: underline;
  }
</style>
