const original = { list: [new Date(0), /a/], map: new Map([[1, new Set([{}])]]) };
original.self = original;
const copy = structuredClone(original);
console.log(copy, copy.map === original.map, require('util').isDeepStrictEqual(copy, original));
