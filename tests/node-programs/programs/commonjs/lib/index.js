module.exports = { cycle: require('../main').early, isMain: require.main === module };
