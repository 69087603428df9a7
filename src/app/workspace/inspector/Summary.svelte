<script lang="ts">
  /**
   * The inspector's summary: an object's fields from the cluster view, and the director's tables.
   */
  import { flagsOf } from '../../../scene/text.ts';
  import type { EventLine, Inspection } from '../../../worker/protocol.ts';
  import PodTimers from '../holds/PodTimers.svelte';
  import { columnFacts, otherTables } from './columns.ts';
  import HollowNode from './HollowNode.svelte';
  import Setup from './Setup.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  let {
    key,
    tables,
    events,
  }: { key: string; tables: Inspection['tables']; events: readonly EventLine[] } = $props();

  /** A cell with more characters than this wraps over several lines. */
  const LONG = 32;

  /** The display states that are not a problem. */
  const HEALTHY = new Set(['ready', 'succeeded', 'terminating']);

  /** The last Warning event, while the Pod is unhealthy. */
  const warning = $derived.by(() => {
    void world.version;
    const pod = world.model.pods.get(key);
    if (pod === undefined || HEALTHY.has(pod.look)) return undefined;
    return events.findLast(({ type }) => type === 'Warning');
  });

  type Fact = readonly [name: string, value: string, look?: string];

  const facts = $derived.by((): readonly Fact[] => {
    void world.version;
    return [...columnFacts(tables), ...factsOf(key)].filter(([, value]) => value !== '');
  });
  const flags = $derived.by(() => {
    void world.version;
    const { pods, owners, services } = world.model;
    return flagsOf(
      pods.get(key)?.labels ?? owners.get(key)?.selector ?? services.get(key)?.selector ?? {},
    );
  });
  const containers = $derived.by(() => {
    void world.version;
    return world.model.pods.get(key)?.containers ?? [];
  });

  /** The hollow node that is selected, or that the selected Pod is on. */
  const hollow = $derived.by(() => {
    void world.version;
    const { pods, hollowNodes } = world.model;
    return hollowNodes.get(pods.get(key)?.node ?? key.replace('machine/', ''));
  });

  /** The other tables. Containers have their own section above them. */
  const more = $derived(
    containers.length > 0
      ? tables.filter(({ title }) => title !== 'Containers')
      : otherTables(tables),
  );

  function factsOf(target: string): Fact[] {
    const { pods, owners, services, machines } = world.model;
    const pod = pods.get(target);
    if (pod !== undefined) {
      return [
        ['STATUS', pod.status, pod.look],
        ['READY', pod.ready],
        ['IP', pod.ip ?? ''],
        ['NODE', machines.get(pod.node ?? '')?.nodeName ?? pod.node ?? ''],
        ['NAMESPACE', pod.namespace],
        ['PAUSE PID', String(pod.pausePid ?? '')],
      ];
    }
    const owner = owners.get(target);
    if (owner !== undefined) {
      return [
        ['IMAGE', owner.kind === 'CronJob' ? '' : (owner.note ?? '')],
        ['NAMESPACE', owner.namespace],
      ];
    }
    const service = services.get(target);
    if (service !== undefined) {
      return [
        ['ENDPOINTS', String(service.endpoints.length)],
        ['NAMESPACE', service.namespace],
      ];
    }
    if (hollow !== undefined) {
      return [
        ['ZONE', hollow.zone],
        ['POWER', hollow.isOn ? '' : i18n.current.poweredOff],
      ];
    }
    const machine = machines.get(target.split('/')[1] ?? '');
    if (machine === undefined) return [];
    const component = machine.components.find((each) => each.name === target.split('/')[2]);
    if (component !== undefined) {
      return [
        [
          'STATUS',
          component.isRunning ? (component.isHeld ? 'running, held' : 'running') : 'stopped',
        ],
        ['PID', String(component.pid ?? '')],
        ['MACHINE', machine.name],
      ];
    }
    return [
      ['STATUS', machine.nodeStatus ?? ''],
      ['ROLE', machine.role],
      ['ZONE', machine.zone ?? ''],
      ['POOL REVISION', String(machine.pool?.revision ?? '')],
      ['INTERNAL-IP', machine.ip],
      ['POD CIDR', machine.podCIDR ?? ''],
      ['TAINTS', machine.taints.join(', ')],
    ];
  }
</script>

<PodTimers {key} />
<dl>
  <!-- Names can repeat for a moment, while the tables are still those of the previous subject. -->
  {#each facts as [name, value, look], index (index)}
    <dt>{name}</dt>
    <dd data-look={look}>{value}</dd>
  {/each}
</dl>
<Setup {key} />
{#if hollow}<HollowNode name={hollow.name} isPod={!key.startsWith('machine/')} />{/if}
{#if warning}
  <p class="trouble"><b>{warning.reason}</b> {warning.message}</p>
{/if}
{#if flags.length > 0}
  <p class="flags">
    {#each flags as flag (flag.text)}<span class="flag" data-hue={flag.hue}>
        {flag.text}
      </span>{/each}
  </p>
{/if}
{#each containers as container (container.name)}
  <div class="container" data-look={container.look}>
    <b>{container.name}</b> <code>{container.image}</code>
    {#if container.isStandIn}<span class="stand-in">{i18n.current.standIn}</span>{/if}
    <div class="state">
      {container.status}{#if container.restarts > 0}<span class="number">
          &ensp;↻ {container.restarts}
        </span>{/if}
    </div>
  </div>
{/each}
{#each more as table (table.title)}
  <h3>{i18n.current.tables(table.title)}</h3>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" role="region" tabindex="0" aria-label={table.title}>
    <table>
      <thead>
        <tr>
          {#each table.columns as column (column)}<th>{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as row, index (index)}
          <tr>
            {#each row as cell, at (at)}<td class:long={cell.length > LONG}>{cell}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/each}

<style>
  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: 4px 14px;
    margin: 0;
  }
  dt,
  th {
    font-size: 11px;
    color: var(--quiet);
    letter-spacing: 0.02em;
    line-height: 20px;
    text-align: left;
    font-weight: 500;
  }
  dd {
    margin: 0;
    font-family: var(--mono);
    font-size: 12px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  dd[data-look],
  .state {
    color: var(--state, var(--ink));
  }
  .trouble {
    margin: 12px 0;
    padding: 8px 12px;
    border-left: 2px solid var(--warning);
    overflow-wrap: anywhere;
  }
  .trouble b {
    color: var(--warning);
  }
  .flags {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
    margin: 12px 0;
  }
  .flag {
    padding: 0 12px 0 6px;
    background: var(--hue);
    color: var(--on-hue);
    font: 600 11px/18px var(--mono);
    clip-path: polygon(0 0, 100% 0, calc(100% - 5px) 50%, 100% 100%, 0 100%);
  }
  .container {
    padding: 8px 0;
    border-top: 1px solid var(--hairline);
  }
  .stand-in {
    padding: 0 6px;
    border: 1px dashed var(--quiet);
    border-radius: 4px;
    font-size: var(--type-small);
    white-space: nowrap;
  }
  .container code {
    color: var(--quiet);
  }
  .state {
    font-size: var(--type-small);
  }
  h3 {
    margin: 18px 0 4px;
    font-size: var(--type-small);
    font-weight: 560;
  }
  .scroll {
    overflow-x: auto;
  }
  table {
    border-collapse: collapse;
    font: 12px/1.5 var(--mono);
    white-space: nowrap;
  }
  .long {
    min-width: 160px;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  td,
  th {
    padding: 2px 14px 2px 0;
    vertical-align: top;
  }
</style>
