const assert = require('assert');
const pairs = [
  [1, '1'],
  [[1], { 0: 1 }],
  [{ a: [1] }, { a: [1] }],
  [new Set([{}, 1]), new Set([1, {}])],
  [new Date(1), new Date(2)],
  [{ a: undefined }, {}],
];
for (const name of ['equal', 'deepEqual', 'deepStrictEqual'])
  for (const pair of pairs) {
    try {
      console.log(assert[name](...pair));
    } catch (error) {
      console.log(error.name, error.code, error.operator);
    }
  }
assert.throws(() => assert(false, 'own text'), { message: /own/ });
