const twoDigits = (number: number): string => String(number).padStart(2, '0');

/** Returns a day such as `2027-03-14`. The class is taken to be in the teacher's time zone. An invalid time has no day. */
export function localDayOf(at: string | number): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return '';
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
}
