/** Draws a machine's services, settings, packages and images. */
import { type Items, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { causeOf, excerpt, wrap } from './lines.ts';
import type { FileHost } from './places.ts';
import { card, line, type Sheet } from './sheet.ts';
import type { SettingName, StaticPodReading, SystemReading } from './system-reader.ts';

export interface Machine extends FileHost {
  readonly system: SystemReading;
}

export const stateTones: Readonly<Record<StaticPodReading['state'], Tone>> = {
  running: 'ready',
  starting: 'waiting',
  stopped: 'warning',
  crashing: 'failed',
  failed: 'failed',
};

export function errorLines(sheet: Sheet, error: string | undefined): Items {
  if (!error || !sheet.has('errors') || sheet.context.hidesCauses) return [];
  const { lineLength, maxLines } = sheet.density;
  return wrap(causeOf(error), lineLength, Math.min(3, maxLines)).map((each) =>
    text('caption', each, { tone: 'failed' }),
  );
}

export function serviceCard(
  sheet: Sheet,
  { id, system }: Machine,
  name: string,
  inside: Items = [],
): Group {
  const part = { id: `${id}/${name}`, names: [name] };
  const service = system.services.find((each) => each.name === name);
  const isInstalled = name in system.packages.now;
  const { isNarrow } = sheet.density;
  const role = text('caption', say(name === 'containerd' ? 'runtime' : 'service'));
  if (!service && !isInstalled)
    return card(
      [line([!isNarrow && role, text('name', name), text('caption', say('notInstalled'))])],
      {
        ...part,
        frame: 'outline',
      },
    );
  const { state = 'stopped', before = state, changedAt = 0, isEnabled, error } = service ?? {};
  const isNew = isInstalled && !(name in system.packages.before);
  const sign =
    isNew || before !== state ? sheet.sign('service', changedAt, say('serviceChanged', name)) : {};
  const old = isNew ? say('notInstalled') : before === state ? undefined : say(before);
  return card(
    [
      line(
        [
          line([!isNarrow && role, text('name', name)]),
          sheet.value(say(state), isNarrow ? undefined : old, { ...sign, tone: stateTones[state] }),
        ],
        { gap: isNarrow ? 7 : 12 },
      ),
      sheet.has('enabled') && text('caption', say(isEnabled ? 'enabled' : 'disabled')),
      ...errorLines(sheet, error),
      ...inside,
    ],
    { ...part, gap: [7, inside.length > 0 ? 4 : 1] },
  );
}

/** The values that a node needs. */
const required: Partial<Record<SettingName, 'on' | 'off'>> = {
  swap: 'off',
  forwarding: 'on',
  br_netfilter: 'on',
};

export function settingCard(sheet: Sheet, { id, system }: Machine, name: SettingName): Group {
  const { lineLength, isNarrow } = sheet.density;
  const [now, before, atBoot] = [
    system.settings.now,
    system.settings.before,
    system.settings.atBoot,
  ].map((settings) => settings[name]);
  const wordOf = (value: string | undefined): Phrase => {
    if (value === 'on' || value === 'off') return say(value);
    return value ? excerpt(value, lineLength) : say(value === undefined ? 'noFirewall' : 'none');
  };
  const needed = sheet.has('required') && !sheet.context.hidesCauses ? required[name] : undefined;
  const toneOf = (value = ''): Tone | undefined =>
    needed && (value === needed ? 'ready' : 'failed');
  const verdict = (value = ''): Item | undefined =>
    needed && text('name', value === needed ? '✓' : '✗', { tone: toneOf(value) });
  const isChanged = now !== before;
  const sign = isChanged
    ? sheet.sign('setting', sheet.context.world.now, say('settingChanged'))
    : {};
  const showsBoot = sheet.has('at-boot') && atBoot !== undefined;
  const minWidth = isNarrow ? 0 : 110;
  return card(
    [
      line([text('title', say(name))], { minWidth }),
      line(
        [
          showsBoot && text('caption', say('now')),
          sheet.value(wordOf(now), isChanged ? wordOf(before) : undefined, {
            ...sign,
            tone: toneOf(now) ?? (isChanged ? 'accent' : undefined),
          }),
          verdict(now),
        ],
        { minWidth: isNarrow ? 0 : minWidth + (showsBoot ? 30 : 0) },
      ),
      !showsBoot && !isNarrow && needed && text('caption', say(`needs-${needed}`)),
      showsBoot &&
        line([
          text('caption', say('atBoot')),
          text('name', wordOf(atBoot), { tone: toneOf(atBoot) }),
          verdict(atBoot),
        ]),
    ],
    {
      id: `${id}/${name}`,
      names: [name],
      columns: isNarrow ? (showsBoot ? 1 : 2) : 3,
      gap: [14, 1],
    },
  );
}

export function packagesCard(sheet: Sheet, { id, system: { packages } }: Machine): Group {
  const rows = ['kubeadm', 'kubelet', 'kubectl'].flatMap((name) => {
    const [now, before] = [packages.now[name], packages.before[name]];
    const isChanged = now?.version !== before?.version;
    const sign = isChanged ? sheet.sign('installed', 0, say('installed', name)) : {};
    const value = sheet.value(
      now?.version ?? say('notInstalled'),
      isChanged ? before?.version : undefined,
      {
        ...sign,
        tone: isChanged ? 'accent' : now ? undefined : 'quiet',
      },
    );
    return line([text('value', name), value, now?.isHeld === true && text('caption', say('held'))]);
  });
  return card([text('caption', say('packages')), ...rows], { id: `${id}/packages` });
}

export function imagesCard(sheet: Sheet, { id, system: { images } }: Machine): Group {
  const sources = images.map((image) => image.slice(0, image.lastIndexOf('/')));
  const rows = [...new Set(sources)].flatMap((source) => [
    text('caption', say('imagesFrom', sources.filter((each) => each === source).length)),
    text('name', excerpt(source, sheet.density.lineLength)),
  ]);
  return card(rows.length > 0 ? rows.slice(0, 4) : [text('caption', say('noImages'))], {
    id: `${id}/images`,
  });
}
