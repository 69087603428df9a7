const order = [];
const all = Array.from({ length: 30 }, (_, i) => setTimeout(() => order.push(i), 1 + (i >> 2)));
for (let i = 0; i < 30; i += 3) clearTimeout(i % 2 ? all[i] : Number(all[i]));
clearImmediate(setImmediate(console.log, 'cleared'));
console.log(setInterval(console.log, 1e6, 'never').unref().hasRef());
let [rounds, refreshes] = [0, 0];
const interval = setInterval(() => ++rounds === 3 && clearInterval(interval), 2);
const again = setTimeout(() => ++refreshes < 2 && again.refresh(), 1);
process.on('exit', () =>
  console.log(
    order.sort((a, b) => a - b),
    rounds,
    refreshes,
  ),
);
