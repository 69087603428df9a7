<script lang="ts">
  /** A button, or with `href` a link that looks like one. Other attributes go to the element. */
  import type { ComponentProps } from 'svelte';
  import type { HTMLAnchorAttributes, HTMLAttributes, HTMLButtonAttributes } from 'svelte/elements';
  import './button.css';
  import Icon from './Icon.svelte';

  interface Props
    extends
      HTMLAttributes<HTMLElement>,
      Pick<HTMLButtonAttributes, 'type' | 'disabled' | 'form'>,
      Pick<HTMLAnchorAttributes, 'href' | 'target' | 'rel' | 'download'> {
    /** An underlined button looks like a link in a text, and has no size. */
    variant?: 'plain' | 'underlined' | 'outlined' | 'strong' | 'danger';
    /** 24, 34 or 42 px high instead of 28. Only a big button wraps its text. */
    size?: 'tiny' | 'medium' | 'big';
    icon?: ComponentProps<typeof Icon>['name'] | undefined;
    /** Both the accessible name and the tooltip. */
    label?: string;
    element?: HTMLElement | undefined;
  }

  let { variant, size, icon, label, element = $bindable(), children, ...rest }: Props = $props();
</script>

<svelte:element
  this={rest.href === undefined ? 'button' : 'a'}
  aria-label={label}
  title={label}
  {...rest}
  class={[variant !== 'underlined' && 'button', variant !== 'plain' && variant, size, rest.class]}
  bind:this={element}
>
  {#if icon}<Icon name={icon} />{/if}{@render children?.()}
</svelte:element>
