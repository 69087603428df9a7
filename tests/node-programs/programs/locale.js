const date = new Date('2026-03-04T15:06:07Z');
console.log(
  String(date),
  date.toLocaleString().replace(/\s/g, ' '),
  date.toLocaleDateString('en-US'),
);
console.log(
  (-1234567.8915).toLocaleString().slice(0, -1),
  ['b', 'A', 'é', 'a', 'f'].sort((a, b) => a.localeCompare(b)),
);
