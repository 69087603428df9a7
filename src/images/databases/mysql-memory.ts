/** The memory of an idle MySQL or MariaDB. The figures are estimates. */
import type { GivenSetting } from '../../lib/settings.ts';
import { parseBinarySize, type ServerMemory } from '../server-memory.ts';
import { hasDataDictionary, type MysqlFlavor } from './mysql-versions.ts';

const MB = 1_000_000;
const defaultPoolBytes = 128 * 2 ** 20;

export function mysqlMemory(flavor: MysqlFlavor, given: readonly GivenSetting[]): ServerMemory {
  const isMariadb = flavor.name === 'MariaDB';
  const [baseBytes, schemaBytes] = hasDataDictionary(flavor)
    ? [150 * MB, 230 * MB]
    : [90 * MB, 100 * MB];
  const schema = given.findLast(([name]) => /^(skip-)?performance-schema$/.test(name));
  const hasSchema =
    schema === undefined
      ? !isMariadb
      : !schema[0].startsWith('skip') && !/^(0|off|false)$/i.test(schema[1]);
  const pool = given.findLast(([name]) => name === 'innodb-buffer-pool-size')?.[1];
  const poolBytes = parseBinarySize(pool ?? '') ?? defaultPoolBytes;
  // An empty pool needs only the structures that manage its pages.
  const controlBytes = (poolBytes - defaultPoolBytes) * (isMariadb ? 0.02 : 0.1);
  const idleBytes = baseBytes + (hasSchema ? schemaBytes : 0) + controlBytes;
  const ceiling = { setting: `innodb_buffer_pool_size=${pool}`, bytes: idleBytes + poolBytes };
  return { idleBytes, ceiling: poolBytes > defaultPoolBytes ? ceiling : undefined };
}
