import { afterAll, expect, test } from 'vitest'
import { isMissing } from '../helpers/needs.ts'
import type { Attack } from './attack.ts'
import { AttackHarness } from './harness.ts'
import { attacks } from './index.ts'

/** Each group has a test file, so that the groups can run in parallel. */
type Group = 'server' | 'load' | 'browser' | 'timeouts'

const FUZZED_FRAMES = 6_000

const groupOf = ({ needsBrowser, waitsForTimeouts, isHeavy }: Attack): Group =>
  needsBrowser ? 'browser' : waitsForTimeouts ? 'timeouts' : isHeavy ? 'load' : 'server'

/** Declares a test for each attack of a group, except the slow ones. No test measures speed. */
export function testAttacks(group: Group, settings: NodeJS.ProcessEnv = {}): AttackHarness {
  const harness = new AttackHarness({ frames: FUZZED_FRAMES, measuresSpeed: false, settings })
  afterAll(() => harness.close())
  for (const [name, attack] of Object.entries(attacks))
    if (attack.isSlow !== true && groupOf(attack) === group)
      test.skipIf(group === 'browser' && isMissing('chromium'))(`blocks ${name}: ${attack.description}`, async () => {
        const { isBlocked, summary } = await harness.run(attack)
        expect(isBlocked, summary).toBe(true)
      })
  return harness
}
