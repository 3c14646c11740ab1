import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { REPO_ROOT } from '../../tools/repo-root.ts'

const read = (path: string): string => readFileSync(join(REPO_ROOT, path), 'utf8')
const WITHOUT_NATIVE = `for (const name of ['toReversed', 'toSorted', 'toSpliced', 'with']) delete Array.prototype[name];`

test.each([
  'toReversed()',
  'toSorted()',
  'toSorted((a, b) => a - b)',
  'toSpliced(1)',
  'toSpliced(-1, 0, 7, 8)',
  'with(1, 7)',
  'with(-1, 7)',
  'with(3, 7)',
  'with(-4, 7)',
])('%s behaves like the native method', call => {
  const program = `;const list = [9, 10, 2]; let result
    try { result = list.${call} } catch (error) { result = error.name }
    JSON.stringify([result, list, Object.keys(Array.prototype)])`
  const polyfills = stripTypeScriptTypes(read('client/boot/polyfills.ts'))
  expect(runInNewContext(WITHOUT_NATIVE + polyfills + program)).toBe(runInNewContext(program))
})
