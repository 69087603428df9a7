<script lang="ts">
  /** The questions of a running exam, one at a time. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Grid from './Grid.svelte';
  import { messages } from './messages.ts';
  import type { Sitting } from './sitting.svelte.ts';
  import Spans from './Spans.svelte';
  import Steps from './Steps.svelte';

  let { sitting }: { sitting: Sitting } = $props();

  const words = $derived(messages.current);
  const question = $derived(sitting.exam.questions[sitting.index]);
</script>

<main>
  <Grid {sitting} />
  <div class="question">
    {#if question}
      {@const { id, text, options } = question}
      {#key id}
        <div class="body">
          <p class="position number">
            {words.position(words.question(sitting.index + 1), sitting.ids.length)}
          </p>
          <h2 id="question" tabindex="-1" {@attach (heading) => heading.focus()}>
            <Spans spans={text[i18n.lessonLanguage]} />
          </h2>
          <div class="options" role="radiogroup" aria-labelledby="question">
            {#each options as option (option.id)}
              <label>
                <input
                  type="radio"
                  name="answer"
                  checked={sitting.attempt.answers[id] === option.id}
                  onchange={() => sitting.answer(id, option.id)}
                />
                <span><Spans spans={option.text[i18n.lessonLanguage]} /></span>
              </label>
            {/each}
          </div>
        </div>
      {/key}
    {/if}
    <Steps {sitting} />
  </div>
</main>

<style>
  main {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / 262px minmax(0, 760px);
    justify-content: center;
    min-height: 0;
    padding-top: var(--s6);
  }
  .question {
    display: flex;
    flex-direction: column;
    min-height: 0;
    /* The buttons stay in one place, near the options. */
    max-height: 540px;
  }
  .body {
    flex: 1;
    padding: 12px 20px;
    overflow: auto;
  }
  .position {
    color: var(--quiet);
    font-size: var(--type);
  }
  h2 {
    margin: 4px 0 16px;
    font-weight: 560;
    line-height: var(--leading);
  }
  .options {
    display: grid;
    gap: var(--s2);
  }
  label {
    display: flex;
    gap: 12px;
    padding: 11px 14px;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--raised);
    cursor: pointer;
  }
  label:hover,
  label:has(:checked) {
    border-color: var(--accent);
  }
  input {
    flex: none;
    width: 16px;
    height: calc(1em * var(--leading));
    margin: 0;
    accent-color: var(--accent);
  }
  @media (--tablet), (max-height: 500px) {
    main {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      padding: 0;
    }
    .question {
      max-height: none;
    }
    .body {
      padding: 4px 16px 12px;
    }
    h2 {
      font-size: 17px;
    }
  }
</style>
