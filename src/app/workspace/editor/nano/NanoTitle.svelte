<script lang="ts">
  /** nano's title bar. */
  import type { Nano } from './nano.ts';

  let { nano, isModified }: { nano: () => Nano; isModified: () => boolean } = $props();
</script>

<div class="nano-title" lang="en">
  nano
  <span>{nano().files.name ?? 'New Buffer'}{isModified() ? ' *' : ''}</span>
</div>

<style>
  .nano-title {
    display: flex;
    gap: 2ch;
    padding: 0 10px;
    background: var(--ink);
    color: var(--screen);
    white-space: nowrap;
  }
  span {
    flex: 1;
    overflow: hidden;
    text-align: center;
    text-overflow: ellipsis;
  }
</style>
