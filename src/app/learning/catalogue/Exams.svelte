<script lang="ts">
  /** How much of each exam the learner has covered. An exam opens to show its topics and their lessons. */
  import { exams } from '../../../worker/for-lessons.ts';
  import type { ExamName } from '../../../worker/protocol.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { contents } from './entries.ts';
  import { topicsOf } from './exam-coverage.ts';
  import { messages } from './messages.ts';
  import Prerequisites from './Prerequisites.svelte';
  import { learner } from './state.svelte.ts';

  const names = Object.keys(exams) as ExamName[];
  const isOpen: Partial<Record<ExamName, boolean>> = $state({});
</script>

{#each names as name (name)}
  {@const domains = exams[name].map((domain) => ({
    ...domain,
    topics: topicsOf(domain, contents.path, learner.isFinished),
  }))}
  {@const topics = domains.flatMap((domain) => domain.topics)}
  {@const covered = topics.filter(({ state }) => state === 'covered').length}
  {@const started = topics.filter(({ state }) => state === 'started').length}
  <details data-exam={name} bind:open={isOpen[name]}>
    <summary>
      <span class="name"><b>{name}</b> {messages.current.examNames[name]}</span>
      <span class="count number">
        {messages.current.topicsCovered(covered, topics.length)}
        {#if started > 0}· {messages.current.topicsStarted(started)}{/if}
      </span>
      <span class="chevron"><Icon name="left" /></span>
      <span class="bar" aria-hidden="true">
        {#each topics as { id, state } (id)}<i class={state}></i>{/each}
      </span>
    </summary>
    {#if isOpen[name]}
      {#each domains as domain (domain.id)}
        <h3>
          {domain.title[i18n.lessonLanguage]}
          <small>{messages.current.examWeight(domain.weight)}</small>
        </h3>
        <ul>
          {#each domain.topics as { id, title, lessons, state } (id)}
            <li>
              <span>
                {title[i18n.lessonLanguage]}
                {#if state === 'covered'}<small class="done">{messages.current.covered}</small>{/if}
              </span>
              {#if state === 'no-lesson'}<small>{messages.current.noLessonYet}</small>
              {:else}<Prerequisites ids={lessons} isLabelled={false} />{/if}
            </li>
          {/each}
        </ul>
      {/each}
    {/if}
  </details>
{/each}

<style>
  summary {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
    gap: 8px 12px;
    margin: 0 -12px;
    padding: 12px;
    border-radius: 12px;
    list-style: none;
    cursor: pointer;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  .name,
  .count,
  .chevron {
    color: var(--quiet);
    font-size: 14px;
  }
  b {
    margin-right: 6px;
    color: var(--ink);
    font-size: 16px;
    font-weight: 620;
  }
  .chevron {
    display: grid;
    transform: rotate(-90deg);
  }
  [open] .chevron {
    transform: rotate(90deg);
  }
  .bar {
    display: flex;
    grid-column: 1 / -1;
    gap: 3px;
  }
  i {
    flex: 1;
    height: 6px;
    border-radius: 3px;
    background: color-mix(in srgb, var(--ink) 16%, transparent);
  }
  .covered {
    background: var(--ready);
  }
  .started {
    background-image: linear-gradient(to right, var(--ready) 50%, transparent 50%);
  }
  .no-lesson {
    border: 1px dashed var(--rim);
    background: none;
  }
  h3 {
    margin: 16px 0 4px;
    font-size: 14px;
    font-weight: 620;
  }
  small {
    color: var(--quiet);
    font-size: var(--type-small);
    font-weight: 400;
  }
  h3 small,
  .done {
    margin-left: 6px;
  }
  .done {
    color: var(--ready);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
    align-items: baseline;
    gap: 0 24px;
    padding: 6px 0;
    border-top: 1px solid var(--hairline);
    font-size: 14px;
  }
  @media (--phone) {
    .name {
      grid-column: 1 / -1;
    }
    .count {
      grid-column: span 2;
    }
  }
</style>
