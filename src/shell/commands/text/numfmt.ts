/** numfmt: converts numbers to and from human-readable sizes. */
import { command, forEachLine, notSimulatedError } from '../../command.ts';
import { UsageError } from '../../numbers.ts';

const letters = 'KMGTPE';

function parseScaled(text: string, unit: string): number {
  const [, digits, letter = '', binary = ''] =
    /^(-?\d+(?:\.\d+)?)(?:([KMGTPE])(i?))?$/.exec(text) ?? [];
  if (digits === undefined) {
    const what = /^\d/.test(text) ? 'invalid suffix in input' : 'invalid number';
    throw new UsageError(`${what}: ‘${text}’`, 2);
  }
  if (Number(digits) > Number.MAX_SAFE_INTEGER)
    throw new UsageError(`value too large to be converted: ‘${text}’`, 2);
  if (letter === '') return Number(digits);
  if (unit === 'none')
    throw new UsageError(`rejecting suffix in input: ‘${text}’ (consider using --from)`, 2);
  const base = unit.startsWith('iec') || binary !== '' ? 1024 : 1000;
  return Math.ceil(Number(digits) * base ** (letters.indexOf(letter) + 1));
}

/** Formats a number with a unit, rounding away from zero, with one decimal below ten. */
function formatScaled(number: number, unit: string): string {
  if (number < 0) return `-${formatScaled(-number, unit)}`;
  const base = unit === 'si' ? 1000 : 1024;
  if (unit === 'none' || number < base) return String(number);
  let [value, power] = [number / base, 0];
  for (; Math.ceil(value) >= base; value /= base) power += 1;
  const tenths = Math.ceil(value * 10) / 10;
  const digits = tenths < 10 ? tenths.toFixed(1) : Math.ceil(value);
  return `${digits}${letters[power] ?? ''}${unit === 'iec-i' ? 'i' : ''}`;
}

export const numfmt = command(
  'numfmt',
  { simulated: 'field= from= suffix= to=' },
  function* (process, { operands, value }) {
    const [from = 'none', to = 'none', suffix = ''] = ['from', 'to', 'suffix'].map(value);
    for (const unit of [from, to])
      if (!/^(none|auto|si|iec|iec-i)$/.test(unit))
        throw new UsageError(`invalid argument ‘${unit}’`);
    const wanted = Number(value('field') ?? 1);
    if (!Number.isInteger(wanted)) throw notSimulatedError('a range of fields');
    const convert = (line: string): void => {
      let field = 0;
      const converted = line.replaceAll(/\S+/g, (word) => {
        if (++field !== wanted) return word;
        const bare = suffix !== '' && word.endsWith(suffix) ? word.slice(0, -suffix.length) : word;
        return formatScaled(parseScaled(bare, from), to) + suffix;
      });
      process.print(`${converted}\n`);
    };
    operands.forEach(convert);
    return operands.length > 0 ? 0 : yield* forEachLine(process, [], convert);
  },
);
