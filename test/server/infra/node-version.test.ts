import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { BUILT_PROGRAM } from '../../helpers/built-program.ts'

/** Runs a program on a Node that reports another version. */
function runAs(version: string, ...args: string[]): { status: number | null; stderr: string } {
  const preload = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', preload, ...args], { encoding: 'utf8' })
}

describe("the check of Node's version", () => {
  test.each(['18.20.8', '24.11.0', '25.9.0'])('stops the command on %s, and asks for 26 in one sentence', version =>
    expect(runAs(version, BUILT_PROGRAM, '--version')).toMatchObject({
      status: 2,
      stderr: `Netsplit needs Node.js 26 or newer, but this is ${version}: install it from https://nodejs.org.\n`,
    }),
  )

  test('stops the setup too', () => expect(runAs('24.11.0', 'scripts/setup.js').status).toBe(2))

  test.each(['26.0.0', '27.1.0'])('accepts %s', version =>
    expect(runAs(version, 'server/infra/node-version.js').status).toBe(0),
  )
})
