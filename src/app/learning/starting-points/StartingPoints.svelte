<script lang="ts">
  /** Links to the starting points, for a cluster in which nothing has been done yet. */
  import { startingPoints } from '../../../lib/starting-points.ts';
  import { messages } from './messages.ts';
</script>

<h3>{messages.current.offer}</h3>
<ul>
  {#each startingPoints as start (start)}
    {@const { title, purpose } = messages.current[start]}
    <li><a href="#start={start}">{title} <small>{purpose}</small></a></li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  a {
    display: grid;
    padding: 6px 12px;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--raised);
    color: var(--ink);
    font-weight: 600;
    text-decoration: none;
  }
  a:hover {
    border-color: var(--accent);
  }
  small {
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 400;
  }
</style>
