/** Which releases of MySQL and MariaDB accept an option, or another release's data directory. */

export interface MysqlFlavor {
  readonly name: 'MySQL' | 'MariaDB';
  /** `8.0.42` or `11.4.5-MariaDB`. */
  readonly version: string;
  /** The product name that the server reports to clients. */
  readonly banner: string;
}

/** Returns a version as MySQL numbers it: 80042 for 8.0.42. */
function versionId(version: string): number {
  const [major = 0, minor = 0, patch = 0] = version
    .split('.')
    .map((part) => Number.parseInt(part, 10));
  return major * 10_000 + minor * 100 + patch;
}

const seriesOf = (version: string): number => Math.floor(versionId(version) / 100);

/** Whether this is MySQL 8 or later. */
export const hasDataDictionary = ({ name, version }: MysqlFlavor): boolean =>
  name === 'MySQL' && seriesOf(version) >= 800;

/** Whether a well-known option of other MySQL releases is missing from this one. */
export function lacksOption({ name, version }: MysqlFlavor, option: string): boolean {
  const series = seriesOf(version);
  if (name === 'MariaDB') return false;
  if (/^(ignore-db-dir|query-cache-.*)$/.test(option)) return series >= 800;
  if (/^(default-authentication-plugin|skip-host-cache|expire-logs-days)$/.test(option))
    return series >= 804;
  return option === 'mysql-native-password' && series !== 804;
}

/** Returns the error's code and text if a server cannot use the data of the version `stored`. */
export function incompatibility(
  flavor: MysqlFlavor,
  stored: string,
): [code: string, text: string] | undefined {
  const [from, to] = [versionId(stored), versionId(flavor.version)];
  const [fromSeries, toSeries] = [seriesOf(stored), seriesOf(flavor.version)];
  const isFromMariadb = stored.endsWith('MariaDB');
  const isFromDictionary = !isFromMariadb && fromSeries >= 800;
  if (flavor.name === 'MariaDB')
    return isFromDictionary ? ['', 'InnoDB: MySQL-8.0 tablespace in ./ibdata1'] : undefined;
  if (isFromMariadb)
    return [
      'MY-012526',
      `Unsupported redo log format. The redo log was created with MariaDB ${stored.split('-')[0]}.`,
    ];
  if (toSeries < 800) {
    const text =
      '[FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!';
    return isFromDictionary ? ['', text] : undefined;
  }
  if (toSeries < fromSeries) {
    return [
      'MY-014061',
      `Invalid MySQL server downgrade: Cannot downgrade from ${from} to ${to}. Downgrade is only permitted between patch releases.`,
    ];
  }
  const oldestSource = [907, 804, 800].find((lts) => lts < toSeries) ?? 507;
  if (fromSeries >= oldestSource) return undefined;
  return [
    'MY-014060',
    `Invalid MySQL server upgrade: Cannot upgrade from ${from} to ${to}. Upgrade to next major version is only ` +
      `allowed from the last LTS release, which version ${from} is not.`,
  ];
}
