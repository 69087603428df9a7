process.once('beforeExit', () => setTimeout(console.log, 1, 'more work'));
process.on('beforeExit', (code) => console.log('beforeExit', code));
process.on('exit', (code) => {
  console.log('exit', code);
  setTimeout(console.log, 0, 'too late');
});
process.exitCode = 3;
