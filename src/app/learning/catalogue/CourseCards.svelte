<script lang="ts">
  /** A card for each course, with a picture from one of its lessons. It leads to the course's list. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { contents } from './entries.ts';
  import { totalMinutes } from './learning-paths.ts';
  import { messages } from './messages.ts';
  import { learner } from './state.svelte.ts';

  let { onjump }: { onjump: (id: string) => void } = $props();

  const words = $derived(messages.current);
  const loadPicture = () => import('./CoursePicture.svelte');
</script>

{#if contents.courses.length > 1}
  <section aria-labelledby="catalogue-course-cards">
    <h2 id="catalogue-course-cards">{words.courses}</h2>
    <ul>
      {#each contents.courses as { id, title, lessons }, at (id)}
        {@const done = lessons.filter((lesson) => learner.isFinished(lesson.id)).length}
        <li>
          <button onclick={() => onjump(`course-${id}`)}>
            <span class="picture" aria-hidden="true"><Lazy load={loadPicture} course={id} /></span>
            <span class="bar" style:--share={done / lessons.length}></span>
            <b><span class="number">{at + 1}</span> {title[i18n.lessonLanguage]}</b>
            <small class="number">
              {done > 0
                ? words.finishedOf(done, lessons.length)
                : words.pathLength(lessons.length, totalMinutes(lessons))}
            </small>
          </button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  h2 {
    margin: 20px 0 8px;
    font-size: 16px;
    font-weight: 620;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    gap: 12px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  button {
    display: flex;
    flex-direction: column;
    width: 100%;
    height: 100%;
    padding: 0 0 10px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    overflow: hidden;
    text-align: left;
  }
  button:hover {
    border-color: var(--accent);
  }
  .picture {
    position: relative;
    width: 100%;
    aspect-ratio: 16 / 9;
    background: var(--paper);
  }
  .bar {
    width: 100%;
    height: 2px;
    background: linear-gradient(
      to right,
      var(--ready) calc(var(--share) * 100%),
      var(--hairline) 0
    );
  }
  b {
    flex: 1;
    padding: 8px 12px 0;
    font-weight: 620;
    line-height: 1.3;
  }
  b > span {
    margin-right: 2px;
    color: var(--quiet);
  }
  small {
    padding: 2px 12px 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  @media (--phone) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: 8px;
    }
    b {
      font-size: 14px;
    }
  }
</style>
