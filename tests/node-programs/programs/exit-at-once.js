process.on('exit', console.log);
setInterval(console.log, 1);
try {
  process.exit(260);
} finally {
  console.log('not reached');
}
