<script lang="ts">
  /** The checkboxes with which a learner relaxes exam conditions. */
  import { allConditions, type Condition } from '../../../worker/for-lessons.ts';
  import { messages } from './messages.ts';

  let { kept = $bindable() }: { kept: readonly Condition[] } = $props();

  function set(changed: Condition, isKept: boolean): void {
    kept = allConditions.filter((each) => (each === changed ? isKept : kept.includes(each)));
  }
</script>

<fieldset>
  <legend>{messages.current.relax}</legend>
  {#each allConditions as condition (condition)}
    <label>
      <input
        type="checkbox"
        checked={!kept.includes(condition)}
        onchange={({ currentTarget }) => set(condition, !currentTarget.checked)}
      />
      {messages.current.relaxed[condition]}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 24px;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 4px;
    color: var(--quiet);
    font-size: 14px;
  }
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    cursor: pointer;
  }
  input {
    flex: none;
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
