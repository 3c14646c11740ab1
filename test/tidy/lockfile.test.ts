import { expect, test } from 'vitest'
import lockfile from '../../package-lock.json' with { type: 'json' }

// Some versions of npm drop the dependencies of a package for another platform. `npm install` accepts that, but the
// `npm ci` of the container image does not.
test('the lockfile has every dependency of its packages', () => {
  const packages: Record<string, { version: string; dependencies?: object }> = lockfile.packages
  const locked = new Set(Object.keys(packages).map(path => path.split('node_modules/').at(-1)))
  const required = Object.values(packages).flatMap(({ dependencies = {} }) => Object.keys(dependencies))
  expect(required.filter(name => !locked.has(name))).toEqual([])
})
