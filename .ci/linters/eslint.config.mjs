import js from '@eslint/js'
import globals from 'globals'

export default [
  js.configs.recommended,
  { ignores: ['**/page/*.js'], languageOptions: { globals: globals.node } },
  { files: ['**/*.js'], ignores: ['**/page/*.js'], languageOptions: { sourceType: 'commonjs' } },
  {
    // The scripts of a page are concatenated and share their globals. tsc reads all of them, and finds undefined names.
    files: ['**/page/*.js'],
    languageOptions: { sourceType: 'script' },
    rules: { 'no-undef': 'off', 'no-unused-vars': ['error', { vars: 'local' }] },
  },
]
