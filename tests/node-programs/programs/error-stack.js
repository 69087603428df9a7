class ApiError extends Error {}
function inner() {
  return new ApiError('failed');
}
function outer() {
  const error = inner();
  return error;
}
console.log(
  outer()
    .stack.replaceAll(__dirname, '')
    .replace(/:\d+\)/g, ')')
    .split('\n', 3),
);
Error.prepareStackTrace = (_, [site]) => [
  site.getLineNumber(),
  site.isEval(),
  site.getFileName() === __filename,
];
const holder = {};
Error.captureStackTrace(holder);
console.log(holder.stack);
