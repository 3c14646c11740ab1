import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { serverFlags } from '../helpers/built-program.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'

test.each([
  ['deploy/Dockerfile', /^CMD .*/m],
  ['docs/operators/configuration.md', /^## Garbage collection[^#]*/m],
])("%s has the garbage collector's options of npm start", (file, part) => {
  const text = part.exec(readFileSync(join(REPO_ROOT, file), 'utf8'))?.[0]
  expect(text?.match(/--[a-z][\w=-]+/g)).toEqual(serverFlags)
})
