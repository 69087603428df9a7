<script lang="ts">
  /** A link to the challenges in the catalogue. */
  import { challengeMessages } from './messages.ts';
</script>

<a href="#challenges">
  <b>{challengeMessages.current.title}</b><span>{challengeMessages.current.about}</span>
</a>

<style>
  a {
    display: grid;
    gap: 2px;
    padding: 13px 16px 14px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    border-color: var(--rim);
  }
  b {
    font-weight: 640;
  }
  span {
    color: var(--quiet);
    font-size: 14px;
  }
</style>
