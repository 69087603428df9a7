/** Draws a machine's services, settings, packages and images. */
import { column, foldable, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Tone } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { causeOf, excerpt, wrap } from './lines.ts';
import type { FileHost } from './places.ts';
import { card, cardGap, fitted, line, type Sheet, value } from './sheet.ts';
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

export function errorLines(
  sheet: Sheet,
  error: string | undefined,
  tone: Tone = 'failed',
): Item | false {
  if (!error || !sheet.has('errors') || sheet.context.hidesCauses) return false;
  return fitted((length) =>
    column(
      wrap(causeOf(error), length, length > 20 ? 3 : 2).map((each) =>
        text('caption', each, { tone }),
      ),
      { align: 'start', gap: 0 },
    ),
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
  const role = say(name === 'containerd' ? 'runtime' : 'service');
  const title = line([text('caption', role, { priority: 'medium' }), text('name', name)]);
  if (!service && !isInstalled)
    return card([line([title, text('caption', say('notInstalled'))])], {
      ...part,
      frame: 'outline',
    });
  const { state = 'stopped', before = state, changedAt = 0, isEnabled, error } = service ?? {};
  const isNew = isInstalled && !(name in system.packages.before);
  const sign =
    isNew || before !== state ? sheet.sign('service', changedAt, say('serviceChanged', name)) : {};
  const old = isNew ? say('notInstalled') : before === state ? undefined : say(before);
  return card(
    [
      line([title, value(say(state), old, { ...sign, tone: stateTones[state] })]),
      sheet.has('enabled') && text('caption', say(isEnabled ? 'enabled' : 'disabled')),
      errorLines(sheet, error),
      ...inside,
    ],
    inside.length > 0 ? { ...part, gap: cardGap } : part,
  );
}

/** The values that a node needs. */
const required: Partial<Record<SettingName, 'on' | 'off'>> = {
  swap: 'off',
  forwarding: 'on',
  br_netfilter: 'on',
};

export function settingCard(sheet: Sheet, { id, system }: Machine, name: SettingName): Group {
  const [now, before, atBoot] = [
    system.settings.now,
    system.settings.before,
    system.settings.atBoot,
  ].map((settings) => settings[name]);
  const wordOf = (setting: string | undefined): Phrase => {
    if (setting === 'on' || setting === 'off') return say(setting);
    return setting ? excerpt(setting, 26) : say(setting === undefined ? 'noFirewall' : 'none');
  };
  const needed = sheet.has('required') && !sheet.context.hidesCauses ? required[name] : undefined;
  const toneOf = (setting = ''): Tone | undefined =>
    needed && (setting === needed ? 'ready' : 'failed');
  const verdict = (setting = ''): Item | undefined =>
    needed && text('name', setting === needed ? '✓' : '✗', { tone: toneOf(setting) });
  const isChanged = now !== before;
  const sign = isChanged
    ? sheet.sign('setting', sheet.context.world.now, say('settingChanged'))
    : {};
  const showsBoot = sheet.has('at-boot') && atBoot !== undefined;
  const title = text('title', say(name));
  const part = { ...sign, tone: toneOf(now) ?? (isChanged ? 'accent' : undefined) };
  return card(
    [
      // The settings of a machine look like one table.
      foldable('medium', line([title], { minWidth: 110 }), title),
      row([
        showsBoot && text('caption', say('now')),
        value(wordOf(now), isChanged ? wordOf(before) : undefined, part),
        verdict(now),
      ]),
      !showsBoot && needed && text('caption', say(`needs-${needed}`), { priority: 'medium' }),
      showsBoot &&
        row([
          text('caption', say('atBoot')),
          text('name', wordOf(atBoot), { tone: toneOf(atBoot) }),
          verdict(atBoot),
        ]),
    ],
    {
      id: `${id}/${name}`,
      names: [name],
      columns: 3,
      wraps: 'whole',
      wrapsFrom: 'medium',
      gap: [14, 1],
    },
  );
}

export function packagesCard(sheet: Sheet, { id, system: { packages } }: Machine): Group {
  const rows = ['kubeadm', 'kubelet', 'kubectl'].flatMap((name) => {
    const [now, before] = [packages.now[name], packages.before[name]];
    const isChanged = now?.version !== before?.version;
    const sign = isChanged ? sheet.sign('installed', 0, say('installed', name)) : {};
    const version = value(
      now?.version ?? say('notInstalled'),
      isChanged ? before?.version : undefined,
      {
        ...sign,
        tone: isChanged ? 'accent' : now ? undefined : 'quiet',
      },
    );
    return line([
      text('value', name),
      version,
      now?.isHeld === true && text('caption', say('held')),
    ]);
  });
  return card([text('caption', say('packages')), ...rows], { id: `${id}/packages` });
}

export function imagesCard(sheet: Sheet, { id, system: { images } }: Machine): Group {
  const sources = images.map((image) => image.slice(0, image.lastIndexOf('/')));
  const rows = [...new Set(sources)].flatMap((source) => [
    text('caption', say('imagesFrom', sources.filter((each) => each === source).length)),
    fitted((length) => text('name', excerpt(source, length))),
  ]);
  return card(rows.length > 0 ? rows.slice(0, 4) : [text('caption', say('noImages'))], {
    id: `${id}/images`,
  });
}
