import { describe, expect, test } from 'vitest'
import { readPlanFile } from '#client/model/faults/plan-file.ts'
import { missions } from '#shared/missions/index.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'

const planOf = (title: string): FaultPlan => ({
  format: PLAN_FORMAT,
  title,
  missionId: 'election',
  seed: null,
  steps: [],
})
const read = (content: BlobPart) => readPlanFile(new File([content], 'plan.json'), missions['election']!)

describe('the file of a fault plan', () => {
  test('is read in UTF-16 with a byte order mark', async () => {
    const plan = planOf('Quórum')
    expect(await read(Buffer.from(`\uFEFF${encodePlan(plan)}`, 'utf16le'))).toEqual({ plan, error: null })
  })

  test('is refused for its encoding if it is in Windows-1252', async () =>
    expect((await read(Buffer.from(encodePlan(planOf('Quórum')), 'latin1'))).error).toContain('UTF-8'))

  test.each([
    ['a joined emoji', 'Lab \u{1F469}\u200D\u{1F4BB}'],
    ['the flag of Scotland', '\u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}'],
    ['a non-joiner of Persian', 'گره\u200Cها'],
    ['a soft hyphen', 'Par\u00ADtition'],
    ['a right-to-left mark', 'Raft\u200F'],
  ])('may have a title with %s', async (_, title) =>
    expect(await read(encodePlan(planOf(title)))).toEqual({ plan: planOf(title), error: null }),
  )

  test.each(['a\u001B[2J', 'a\u202Eb', 'a\uD800'])('may not have the title %j', async title =>
    expect((await read(encodePlan(planOf(title)))).error).toContain('title must be'),
  )
})
