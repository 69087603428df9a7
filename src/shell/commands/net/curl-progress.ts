/**
 * curl's progress meter, shown on stderr when the output is not a terminal (src/tool_progress.c).
 */
const head =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
  '                                 Dload  Upload   Total   Spent    Left  Speed\n';
const empty = '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0';

/** Returns the meter's header, first line and final line. */
export function formatProgressMeter(bytes: number, ms: number): string {
  if (bytes === 0) return `${head}${empty}${empty}\n`;
  const speed = formatCount(bytes / Math.max(ms / 1000, 0.001));
  const size = formatCount(bytes);
  const end =
    `\r100 ${size}  100 ${size}    0     0 ${speed.padStart(6)}      0 ` +
    `--:--:-- --:--:-- --:--:-- ${speed}`;
  return `${head}${empty}${end}\n`;
}

/** Formats a count in five characters, like `1234` or `98k`. */
function formatCount(count: number): string {
  const whole = Math.floor(count);
  if (whole < 100_000) return String(whole).padStart(5);
  if (whole < 10_240_000) return `${Math.floor(whole / 1024)}k`.padStart(5);
  return `${Math.floor(whole / 1_048_576)}M`.padStart(5);
}
