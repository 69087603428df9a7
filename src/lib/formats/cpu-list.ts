/** Linux's format for a set of CPUs, such as `0-2,5`. */

/** Returns the CPUs of a machine that has so many. */
export const allCpus = (count: number): number[] => Array.from({ length: count }, (_, cpu) => cpu);

/** Returns the CPUs in ascending order, or undefined if the text is invalid. */
export function parseCpuList(text: string): number[] | undefined {
  const cpus = new Set<number>();
  for (const range of text === '' ? [] : text.split(',')) {
    const [, first, last = first] = /^(\d{1,4})(?:-(\d{1,4}))?$/.exec(range) ?? [];
    if (first === undefined || Number(first) > Number(last)) return undefined;
    for (let cpu = Number(first); cpu <= Number(last); cpu += 1) cpus.add(cpu);
  }
  return [...cpus].sort((a, b) => a - b);
}

/** Formats CPUs that are in ascending order. */
export function formatCpuList(cpus: readonly number[]): string {
  const firsts = cpus.filter((cpu, i) => cpus[i - 1] !== cpu - 1);
  const lasts = cpus.filter((cpu, i) => cpus[i + 1] !== cpu + 1);
  return firsts.map((first, i) => (first === lasts[i] ? first : `${first}-${lasts[i]}`)).join(',');
}
