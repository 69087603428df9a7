<script lang="ts">
  /** A field for the points of a goal or a question. */
  import { assignmentMessages } from './messages.ts';

  interface Props {
    value: number;
    label: string;
    disabled?: boolean;
    onchange: (points: number) => void;
  }

  let { value, label, disabled = false, onchange }: Props = $props();

  const maxPoints = 1_000;
  const pointsIn = ({ valueAsNumber }: HTMLInputElement): number =>
    Math.min(maxPoints, Math.max(0, Math.round(valueAsNumber)));
</script>

<span class="points">
  <input
    type="number"
    min="0"
    max={maxPoints}
    aria-label={label}
    {disabled}
    {value}
    oninput={({ currentTarget }) => currentTarget.value !== '' && onchange(pointsIn(currentTarget))}
    onblur={({ currentTarget }) => (currentTarget.value = String(value))}
  />
  <span aria-hidden="true">{assignmentMessages.current.pointsUnit(value)}</span>
</span>

<style>
  .points {
    display: grid;
    grid-template-columns: 58px minmax(38px, auto);
    gap: var(--s1);
    align-items: center;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  input {
    color: var(--ink);
    font-size: var(--type);
  }
</style>
