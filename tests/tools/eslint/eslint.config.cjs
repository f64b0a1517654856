// The rules for JavaScript. `cargo xtask test eslint` applies them from the root of the repository.

const js = require('@eslint/js');
const globals = require('globals');

// These files are older than the linter. Every new file is checked, so do not add to this list.
const UNCHECKED = [
  'cli/fixtures/glassraft/glassraft.mjs',
  'cli/src/voting/phone/script.js',
  'cli/tests/programs/challenges.js',
  'tests/browser/viewports.js',
  'tests/clients/example.test.mjs',
  'tests/clients/fixture.test.mjs',
  'tests/clients/javascript/install.js',
  'tests/clients/javascript/steps.js',
  'web/static/start.js',
];

module.exports = [
  { ignores: ['**/target/', 'dist/', 'dist.partial/', ...UNCHECKED] },
  js.configs.recommended,
  { rules: { eqeqeq: 'error', 'no-shadow': 'error', 'no-var': 'error', 'prefer-const': 'error' } },
  { files: ['**/*.js'], languageOptions: { sourceType: 'script', globals: globals.browser } },
  { files: ['**/*.{cjs,mjs}'], languageOptions: { globals: globals.node } },
];
